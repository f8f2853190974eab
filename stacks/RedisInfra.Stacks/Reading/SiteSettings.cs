using Pulumi;
using RedisInfra.Components;

namespace RedisInfra.Stacks.Reading;

/// <summary>
/// The stack-wide settings, which apply to every deployment that doesn't set its own. A null value isn't set.
/// </summary>
/// <param name="Images">Images instead of the default images, by the keys of <c>redis-infra:images</c>.</param>
/// <param name="Namespace">The namespace for objects.</param>
internal sealed record SiteSettings(IReadOnlyDictionary<string, string?> Images, string? Namespace)
{
    /// <summary>The keys of <c>redis-infra:images</c>.</summary>
    public static IReadOnlyList<string> ImageKeys { get; } =
        ["redis", "valkey", "twemproxy", "haproxy", "redisExporter", "zookeeper", "agent", "rclone"];

    /// <summary>
    /// The key "version" of the deployment that is being read; null if it isn't set. An image in
    /// <c>redis-infra:images</c> takes precedence.
    /// </summary>
    public string? Version { get; init; }

    /// <summary>No settings: the defaults of the components apply.</summary>
    public static SiteSettings None { get; } = new(ImageKeys.ToDictionary(key => key, _ => (string?)null), null);

    /// <summary>
    /// The value of an argument that a deployment doesn't set; null if the component's default applies.
    /// </summary>
    public Input<string>? ValueOf(object args, string argument) => Inputs.Optional(
        (argument, args) switch
        {
            ("Image", RedisSentinelProxyArgs) => Images["haproxy"],
            ("Image", TwemproxyProxyArgs) => Images["twemproxy"],
            ("Image", ZookeeperEnsembleArgs) => Images["zookeeper"],
            ("Image", RedisMonitoringArgs) => Images["redisExporter"],
            ("Image", RedisAgentArgs) => Images["agent"],
            ("Image", RedisJobArgs) => Images["rclone"],
            // The argument Engine comes before Image, so it has already been read.
            ("Image", RedisComponentArgs { Engine: var engine }) =>
                Images[Keys.InCamelCase($"{engine}")] ?? (Version is null ? null : engine.ImageOf(Version)),
            ("Namespace", RedisInfraArgs) => Namespace,
            _ => null,
        });
}
