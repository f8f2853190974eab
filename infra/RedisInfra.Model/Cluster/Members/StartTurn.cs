using RedisInfra.Model.Cluster.Observation;

namespace RedisInfra.Model.Cluster.Members;

/// <summary>What an agent knows while no server runs in its pod. None starts unless it allows that.</summary>
/// <param name="Names">The names of the members.</param>
/// <param name="Known">Its nodes.conf.</param>
/// <param name="Saved">Its data.</param>
/// <param name="NodeTimeout">The declared cluster-node-timeout.</param>
/// <param name="Waited">For how long no server has run.</param>
public sealed record StartTurn(
    MemberNames Names, NodeTable Known, SavedData Saved, TimeSpan NodeTimeout, TimeSpan Waited)
{
    /// <summary>Counts the turns, so that other members are asked each time.</summary>
    public int Round { get; init; }

    /// <summary>Null unless the last server was a master, and this agent has seen it.</summary>
    public MasterMark? Mark { get; init; }

    /// <summary>The history of its last server. Its snapshot may be of an earlier one.</summary>
    public string? ReplicationId { get; init; }

    /// <summary>Null if there was none since the server has ended.</summary>
    public NodeOrder? Order { get; init; }

    /// <summary>Whether Redis has had the time to notice the failure, and to elect a replica.</summary>
    public bool IsElectionOver => Waited >= (2 * NodeTimeout) + TimeSpan.FromSeconds(2);

    /// <summary>
    /// The lines of the other members of its shard. A former master only counts as a replica in nodes.conf once it has
    /// said so, but it has data all along.
    /// </summary>
    public IEnumerable<NodeRecord> Mates =>
        Known.Mates.Union(Known.Lines.Where(line => !line.IsMyself && Names.Mates.Contains(Names.Of(line))));

    /// <summary>The other members of its shard, known or declared.</summary>
    public IReadOnlyList<string> Shard => [.. Known.Mates.Select(Names.Of).Union(Names.Mates)];
}
