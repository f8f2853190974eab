using RedisInfra.Contract.Pods;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>
/// Decides whether the files of a member are erased when its pod stops, after <see cref="AgentCall.Retire"/>. Pure.
/// </summary>
/// <param name="Self">The member's own line in CLUSTER NODES.</param>
/// <param name="Keys">The keys in all of its databases.</param>
/// <param name="NodeTimeout">Its cluster-node-timeout.</param>
internal sealed record Retirement(NodeRecord Self, long Keys, string NodeTimeout)
{
    /// <summary>What the agent stores. A reset gives the member another id, so the mark can't outlive it.</summary>
    public string Mark => $"{Self.Id}";

    /// <summary>Why the member may have the only copy of some keys; null if it can't have any.</summary>
    public string? Refusal => this switch
    {
        { Self.IsReplica: true } => null,
        { Self.HasSlots: true } or { Self.HasOpenSlots: true } => "it is a master with slots",
        { Keys: > 0 } => "it is a master with keys",
        _ => null,
    };

    /// <summary>
    /// Whether a stored mark still counts. A member that joins again gets its declared node timeout back, and so does
    /// a server that restarts.
    /// </summary>
    public bool Confirms(string mark) =>
        mark == Mark && Refusal is null && NodeTimeout == ClusterSettings.RetiredTimeout;
}
