using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Model.Cluster.Removal;

/// <summary>One bounded, repeatable step of a removal.</summary>
/// <param name="Phase">The phase it belongs to.</param>
/// <param name="Reason">The reason, as a clause.</param>
public abstract record RemovalStep(RemovalPhase Phase, string Reason)
{
    /// <summary><c>CLUSTER FAILOVER</c> at the candidate with the most data.</summary>
    /// <param name="From">The leaving master.</param>
    /// <param name="Candidates">Its staying replicas whose link is up, by name.</param>
    public sealed record Switchover(Member From, ImmutableArray<Member> Candidates)
        : RemovalStep(RemovalPhase.Switchover, $"{From.Name} leaves and shard {From.Shard} stays");

    /// <summary>Moves slots until no leaving member owns any and the staying masters own even parts.</summary>
    /// <param name="Owners">The leaving members that own slots; none when only open slots must be finished.</param>
    public sealed record MoveSlots(ImmutableArray<Member> Owners)
        : RemovalStep(RemovalPhase.MoveSlots, Owners.IsEmpty
            ? "slots are open or being moved"
            : $"{string.Join(", ", Owners.Select(owner => owner.Name))} leaves with its shard");

    /// <summary><c>CLUSTER REPLICATE</c>.</summary>
    /// <param name="Member">The staying replica.</param>
    /// <param name="Master">The new master of it.</param>
    /// <param name="From">The leaving master, which is empty.</param>
    public sealed record Follow(Member Member, Member Master, Member From)
        : RemovalStep(RemovalPhase.Follow, $"{From.Name} leaves, and a replica can't forget its master");

    /// <summary><c>CLUSTER FORGET</c>.</summary>
    /// <param name="At">The node that forgets.</param>
    /// <param name="Ids">The nodes to forget.</param>
    /// <param name="Phase">ForgetGone for nodes that are gone already, otherwise Forget.</param>
    public sealed record Forget(Member At, ImmutableArray<NodeId> Ids, RemovalPhase Phase, string Reason)
        : RemovalStep(Phase, Reason);

    /// <summary>
    /// <c>CLUSTER RESET HARD</c>, and once the node is alone and empty, <c>FLUSHALL</c>, which also empties the files
    /// on its disk.
    /// </summary>
    /// <param name="Member">A leaving member.</param>
    public sealed record Reset(Member Member)
        : RemovalStep(RemovalPhase.Reset, "its disk must not bring the old node back");

    /// <summary>Marks a member that all others have forgotten. It still knows them, and answers with MOVED.</summary>
    /// <param name="Member">A leaving member.</param>
    public sealed record Retire(Member Member)
        : RemovalStep(RemovalPhase.Reset, "clients may use it until its pod is deleted");
}
