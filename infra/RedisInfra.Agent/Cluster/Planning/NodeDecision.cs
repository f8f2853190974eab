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
