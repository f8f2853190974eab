using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>What an agent knows while no server runs in its pod. No server starts without the agent.</summary>
/// <param name="Names">The names of the members.</param>
/// <param name="KnownNodes">The member's nodes.conf.</param>
/// <param name="SavedFiles">The member's data files.</param>
/// <param name="NodeTimeout">The declared cluster-node-timeout.</param>
/// <param name="Waited">For how long no server has run.</param>
public sealed record StartInput(
    MemberNames Names, NodeTable KnownNodes, SavedData SavedFiles, TimeSpan NodeTimeout, TimeSpan Waited)
{
    /// <summary>Counts the decisions, so that each one queries different members of other shards.</summary>
    public int Round { get; init; }

    /// <summary>
    /// The last known replication position; null unless the last server was a master and this agent has seen it
    /// running.
    /// </summary>
    public MasterPosition? LastPosition { get; init; }

    /// <summary>The replication id of the last server. The snapshot may have an earlier id.</summary>
    public string? ReplicationId { get; init; }

    /// <summary>Whether a person has decided that a replica replaces this master.</summary>
    public bool IsGivenUp { get; init; }

    /// <summary>The last failover order; null if there was none since the server has ended.</summary>
    public NodeOrder? Order { get; init; }

    /// <summary>Whether Redis has had the time to notice the failure, and to elect a replica.</summary>
    public bool IsElectionOver => Waited >= (2 * NodeTimeout) + TimeSpan.FromSeconds(2);

    /// <summary>
    /// The lines of the other members of this member's shard. A former master is only listed as a replica in nodes.conf
    /// after it has announced its new role, but it has data all along, so declared peers are included too.
    /// </summary>
    public IEnumerable<NodeRecord> ShardPeers =>
        KnownNodes.ShardPeers.Union(
            KnownNodes.Lines.Where(line => !line.IsMyself && Names.ShardPeers.Contains(Names.HostOf(line))));

    /// <summary>The other members of its shard, known or declared.</summary>
    public IReadOnlyList<string> Shard => [.. KnownNodes.ShardPeers.Select(Names.HostOf).Union(Names.ShardPeers)];
}
