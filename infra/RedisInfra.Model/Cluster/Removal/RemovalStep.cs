using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Removal;

/// <summary>One bounded, repeatable step of a removal.</summary>
/// <param name="Phase">The phase it belongs to.</param>
/// <param name="Reason">The reason, as a clause.</param>
public abstract record RemovalStep(RemovalPhase Phase, string Reason)
{
    /// <summary><c>CLUSTER FAILOVER</c> at the candidate with the most data.</summary>
    /// <param name="From">
    /// The master that gives up its role, because it leaves the cluster or changes its shard.
    /// </param>
    /// <param name="Candidates">
    /// The members that may be promoted: the master's staying replicas whose link is up, sorted by name, or else a
    /// member that is about to become its replica. Empty while there is no candidate.
    /// </param>
    public sealed record Switchover(Member From, ImmutableArray<Member> Candidates)
        : RemovalStep(RemovalPhase.Switchover, $"{From.Name} leaves and shard {From.Shard} stays");

    /// <summary>Moves slots until no leaving member owns any and the staying masters own even parts.</summary>
    /// <param name="Owners">The leaving members that own slots; none when only open slots must be finished.</param>
    public sealed record MoveSlots(ImmutableArray<Member> Owners)
        : RemovalStep(RemovalPhase.MoveSlots, Owners.IsEmpty
            ? "slots are open or being moved"
            : $"{Amounts.List(Owners.Select(owner => owner.Name))} leaves with its shard");

    /// <summary>
    /// <c>CLUSTER REPLICATE</c>. A replica is first reset and meets the cluster again, so that it can't be promoted
    /// before it has its new master's keys. It gets a new id.
    /// </summary>
    /// <param name="Member">The staying replica.</param>
    /// <param name="Master">The replica's new master.</param>
    /// <param name="From">
    /// The replica's current master, which is leaving. For a member that changes its shard, this is that member itself.
    /// </param>
    public sealed record Follow(Member Member, Member Master, Member From)
        : RemovalStep(RemovalPhase.Follow, $"{From.Name} leaves, and a replica can't forget its master");

    /// <summary><c>CLUSTER FORGET</c>.</summary>
    /// <param name="At">The member that runs the command.</param>
    /// <param name="Ids">The nodes to forget.</param>
    /// <param name="Phase">ForgetGone for nodes that are gone already, otherwise Forget.</param>
    public sealed record Forget(Member At, ImmutableArray<NodeId> Ids, RemovalPhase Phase, string Reason)
        : RemovalStep(Phase, Reason);

    /// <summary>
    /// Runs <c>CLUSTER RESET HARD</c>. Once the member is alone and empty, runs <c>FLUSHALL</c>, which also empties the
    /// files on its disk.
    /// </summary>
    /// <param name="Member">A leaving member.</param>
    public sealed record Reset(Member Member)
        : RemovalStep(RemovalPhase.Reset, "its disk must not bring the old node back");

    /// <summary>
    /// Marks a leaving member as retired, after all other members have forgotten it. The member isn't reset: it still
    /// knows the cluster, and keeps answering clients with MOVED until its pod is deleted.
    /// </summary>
    /// <param name="Member">A leaving member.</param>
    public sealed record Retire(Member Member)
        : RemovalStep(RemovalPhase.Reset, "clients may use it until its pod is deleted");
}

/// <summary>The phases of leaving, in order. The nodes are observed again after each phase.</summary>
public enum RemovalPhase
{
    /// <summary>All others forget members that are gone and own nothing, and the former ids of members.</summary>
    ForgetGone,

    /// <summary>
    /// Members that change their shard switch over in the old shard, and follow the master of the new shard.
    /// </summary>
    ChangeShard,

    /// <summary>A leaving master of a staying shard makes a staying replica the master.</summary>
    Switchover,

    /// <summary>Leaving shards move their slots to the staying ones.</summary>
    MoveSlots,

    /// <summary>Staying replicas of leaving members follow another master.</summary>
    Follow,

    /// <summary>
    /// All staying members forget the leaving members that own no slots any more, within the 60 s for which CLUSTER
    /// FORGET bans a node.
    /// </summary>
    Forget,

    /// <summary>
    /// Leaving members that all others have forgotten are retired, or are reset so that their disks can't bring their
    /// old node ids back.
    /// </summary>
    Reset,
}
