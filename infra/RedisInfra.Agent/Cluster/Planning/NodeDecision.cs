using RedisInfra.Agent.Events.Planning;
using RedisInfra.Contract.Cluster;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>A step and the reason for it, which is logged and answers probes.</summary>
/// <param name="Replica">The host of the replica that is told to promote itself; null for other steps.</param>
public sealed record NodeDecision(NodeStep Step, string Reason, string? Replica = null)
{
    /// <summary>The nodes.conf that <see cref="NodeStep.RecoverIdentity"/> writes; null for other steps.</summary>
    public NodeTable? Nodes { get; init; }

    /// <summary>Why <see cref="Replica"/> is promoted, for its history: one of <see cref="PromotionCauses"/>.</summary>
    public string Cause { get; init; } = PromotionCauses.ServerEnded;
}

/// <summary>An order to a replica to start a failover.</summary>
/// <param name="Step">The kind of failover.</param>
/// <param name="Replica">The replica's host.</param>
/// <param name="Age">The time since the order was given.</param>
public sealed record NodeOrder(NodeStep Step, string Replica, TimeSpan Age)
{
    /// <summary>Redis gives a manual failover up after this time.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);
}
