namespace RedisInfra.Model.Cluster.Members;

/// <summary>A step and the reason for it, which is logged and answers probes.</summary>
/// <param name="Replica">The host of the replica that is told to take over; else null.</param>
public sealed record NodeDecision(NodeStep Step, string Reason, string? Replica = null)
{
    /// <summary>What <see cref="NodeStep.RecoverIdentity"/> writes.</summary>
    public NodeTable? Nodes { get; init; }
}
