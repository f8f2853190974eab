using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>
/// A copy of functions to a master before it gets slots: moving slots doesn't copy them (redis #11780).
/// </summary>
/// <param name="From">The member that has them.</param>
/// <param name="To">The member that lacks them.</param>
public sealed record FunctionCopy(Member From, Member To);
