using RedisInfra.Admin.Nodes;

namespace RedisInfra.Cli.Sentinel;

/// <summary>A set, and the credentials for its servers and its Sentinels.</summary>
/// <param name="Seeds">Sentinels as "host:port".</param>
/// <param name="Master">The master's name; null when the Sentinels watch only one.</param>
/// <param name="Servers">The credentials for servers.</param>
/// <param name="Sentinels">The credentials for Sentinels.</param>
/// <param name="Timeout">The limit for the whole command; null for none.</param>
/// <param name="IsJson">Whether to write one document.</param>
internal sealed record SentinelTarget(
    IReadOnlyList<string> Seeds, string? Master, ClusterAccess Servers, ClusterAccess Sentinels, TimeSpan? Timeout,
    bool IsJson);
