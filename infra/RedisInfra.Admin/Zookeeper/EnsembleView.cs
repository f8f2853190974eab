using RedisInfra.Model.Zookeeper;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Zookeeper;

/// <summary>The observed state of an ensemble.</summary>
/// <param name="Configuration">The voters; null if no server reported them.</param>
/// <param name="Roles">The role that each server reports.</param>
public sealed record EnsembleView(
    ZookeeperConfiguration? Configuration, IReadOnlyDictionary<int, ZookeeperRole> Roles)
{
    /// <summary>The finding if there are several leaders or configurations; otherwise null.</summary>
    public Diagnostic? Split { get; init; }
}
