using Pulumi;

namespace RedisInfra.Components;

/// <summary>The proxies of a <see cref="RedisSentinel"/>. They continuously check the role of each member.</summary>
public sealed class RedisSentinelProxyArgs : ResourceArgs
{
    /// <summary>The number of proxies.</summary>
    /// <value>1 to 100; 2 unless set. A single proxy is a single point of failure.</value>
    [OnChange(ChangeKind.Live)]
    public int Replicas { get; set; } = SentinelDefaults.Proxies;

    /// <summary>The image, with HAProxy 2.4 or newer, sh and sleep.</summary>
    /// <value>repository:tag, never latest; <see cref="Images.HaProxy"/> unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public Input<string> Image { get; set; } = Images.HaProxy;

    /// <summary>Memory and CPU of each proxy.</summary>
    /// <value>128Mi and 250m unless set. All proxies together need up to twice the CPU of the master.</value>
    public RedisResourcesArgs Resources { get; set; } = new();

    internal ContainerResources EffectiveResources => Resources.OrDefaults("128Mi", "250m");

    /// <summary>The Service for writes, and for reads that need the latest data. It leads to the master.</summary>
    /// <value>ClusterIP unless set.</value>
    public RedisServiceArgs WriteService { get; set; } = new();

    /// <summary>
    /// The Service for reads. It leads to replicas whose link is up, or to the master if there are none.
    /// </summary>
    /// <value>ClusterIP unless set.</value>
    public RedisServiceArgs ReadService { get; set; } = new();
}
