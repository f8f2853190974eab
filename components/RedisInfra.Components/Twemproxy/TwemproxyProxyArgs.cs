using Pulumi;

namespace RedisInfra.Components;

/// <summary>The settings of the proxies. They store nothing, so every proxy can serve every client.</summary>
public sealed class TwemproxyProxyArgs : ResourceArgs
{
    /// <summary>The number of proxies.</summary>
    /// <value>1 to 100; 2 unless set. A single proxy is a single point of failure.</value>
    [OnChange(ChangeKind.Live)]
    public int Replicas { get; set; } = TwemproxyDefaults.Proxies;

    /// <summary>
    /// The image, with nutcracker 0.5 or newer, sh and sleep. TLS and a previous password also need HAProxy
    /// 2.4 or newer. Each release of RedisInfra has a new default, and a build from source has none.
    /// </summary>
    /// <value>repository:tag, never latest; the image of the RedisInfra release unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public Input<string>? Image { get; set; }

    internal Input<string>? EffectiveImage => Image ?? Inputs.Optional(PackageRelease.TwemproxyImage);

    /// <summary>Memory and CPU of each proxy.</summary>
    /// <value>256Mi and 500m unless set. Each client connection needs some buffers of <see cref="MbufBytes"/>.</value>
    public RedisResourcesArgs Resources { get; set; } = new();

    internal ContainerResources EffectiveResources => Resources.OrDefaults("256Mi", "500m");

    /// <summary>
    /// The size of nutcracker's buffers (-m). Smaller buffers allow more clients with the same memory.
    /// </summary>
    /// <value>Bytes, 512 to 16777216; 16384 unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public int MbufBytes { get; set; } = TwemproxyDefaults.MbufBytes;

    /// <summary>The port for nutcracker's metrics (-s) on each proxy.</summary>
    /// <value>1024 to 65535, except 6377 and 6378; 22222 unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public int StatsPort { get; set; } = TwemproxyDefaults.StatsPort;
}
