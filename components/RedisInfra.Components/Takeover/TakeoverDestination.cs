using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Takeover.Services;

namespace RedisInfra.Components;

/// <summary>A component as the destination of a takeover and of aliases.</summary>
/// <param name="Topology">The topology of the component.</param>
/// <param name="Server">The arguments of its servers.</param>
/// <param name="Shards">The number of its masters.</param>
/// <param name="ReplicasPerShard">The number of replicas of each master.</param>
internal sealed record TakeoverDestination(
    BackupTopology Topology, IRedisServer Server, int Shards, int ReplicasPerShard)
{
    /// <summary>The Service for writes; null for a Sentinel set without proxies.</summary>
    public AliasRoute? WriteRoute { get; init; }

    /// <summary>The types of the Services that lead to the same port as <see cref="WriteRoute"/>.</summary>
    public IReadOnlyList<RedisServiceType> WriteServiceTypes { get; init; } = [];

    /// <summary>The Service of the Sentinels; null without Sentinels.</summary>
    public AliasRoute? SentinelRoute { get; init; }

    /// <summary>The name of the master in Sentinel; null without Sentinels.</summary>
    public string? MasterName { get; init; }
}
