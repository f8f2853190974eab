using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>One bounded, repeatable step of forming a cluster.</summary>
/// <param name="Phase">The phase it belongs to.</param>
/// <param name="Reason">The reason, as a clause.</param>
/// <param name="Target">The member that the step acts on, or null for a step that waits for all.</param>
public abstract record FormationStep(FormationPhase Phase, string Reason, Member? Target = null)
{
    /// <summary><c>CONFIG SET</c>.</summary>
    /// <param name="Parameter">The name of the parameter.</param>
    /// <param name="Value">Its value.</param>
    /// <param name="Phase">Prepare for the temporary value, Restore for the permanent value.</param>
    public sealed record SetConfig(Member Member, string Parameter, int Value, FormationPhase Phase, string Reason)
        : FormationStep(Phase, Reason, Member);

    /// <summary>
    /// <c>FUNCTION LIST WITHCODE</c> on one master, <c>FUNCTION LOAD</c> on another: meeting doesn't copy functions
    /// (redis #11780).
    /// </summary>
    /// <param name="From">The member that has them.</param>
    /// <param name="Member">The member that lacks them.</param>
    public sealed record CopyFunctions(Member From, Member Member)
        : FormationStep(FormationPhase.Prepare, $"{Member.Name} lacks functions that {From.Name} has", Member);

    /// <summary>
    /// <c>CLUSTER SET-CONFIG-EPOCH</c>: epochs differ from the start, so that no collision must be resolved.
    /// </summary>
    /// <param name="Epoch">Its epoch, from 1.</param>
    public sealed record SetConfigEpoch(Member Member, long Epoch)
        : FormationStep(FormationPhase.Prepare, "epochs must differ before nodes meet", Member);

    /// <summary><c>CLUSTER RESET HARD</c>: the member becomes a fresh node with another id.</summary>
    /// <param name="Member">
    /// An empty member that remembers dead nodes, a member that has left the cluster, or a stray replica.
    /// </param>
    public sealed record Reset(Member Member)
        : FormationStep(FormationPhase.Prepare, "it is empty and remembers a cluster that no longer exists", Member);

    /// <summary>
    /// <c>CLUSTER FAILOVER FORCE</c> at the replica with the most data. While another node answers at the master's
    /// address, the nodes don't mark the master as failed and elect no replica by themselves.
    /// </summary>
    /// <param name="Heirs">The replicas of a master that has lost its disk.</param>
    /// <param name="Slots">The master's slots.</param>
    public sealed record TakeOver(ImmutableArray<Member> Heirs, SlotSet Slots)
        : FormationStep(FormationPhase.Prepare, "their master has lost its disk", Heirs.FirstOrDefault());

    /// <summary><c>CLUSTER ADDSLOTSRANGE</c> (or ADDSLOTS before Redis 7).</summary>
    /// <param name="Member">The master.</param>
    /// <param name="Slots">Slots without an owner.</param>
    public sealed record AddSlots(Member Member, SlotSet Slots)
        : FormationStep(FormationPhase.Prepare, "these slots have no owner", Member);

    /// <summary><c>CLUSTER MEET</c> for each of <paramref name="Others"/>.</summary>
    /// <param name="Member">The member that meets.</param>
    /// <param name="Others">The members that it doesn't know yet.</param>
    /// <param name="Phase">Meet, or Announce after a role changed.</param>
    public sealed record Meet(Member Member, ImmutableArray<Member> Others, FormationPhase Phase, string Reason)
        : FormationStep(Phase, Reason, Member);

    /// <summary>Wait until every node knows every other.</summary>
    public sealed record AwaitMembership()
        : FormationStep(FormationPhase.AwaitMembership, "a node can only replicate a node that it knows");

    /// <summary><c>CLUSTER REPLICATE</c>.</summary>
    /// <param name="Member">The member that becomes a replica.</param>
    /// <param name="Master">The master of its shard.</param>
    public sealed record Replicate(Member Member, Member Master)
        : FormationStep(FormationPhase.Replicate, $"{Master.Name} is the master of its shard", Member);

    /// <summary><c>CLUSTER FORGET</c> for each of <paramref name="Gone"/>.</summary>
    /// <param name="Member">The member that forgets.</param>
    /// <param name="Gone">Ids of nodes that can't return.</param>
    public sealed record Forget(Member Member, ImmutableArray<NodeId> Gone)
        : FormationStep(FormationPhase.Forget, "their members lost their disks and have new ids now", Member);

    /// <summary>Wait until all nodes agree: <see cref="Health.ClusterHealth"/> finds no error.</summary>
    public sealed record AwaitAgreement()
        : FormationStep(FormationPhase.AwaitAgreement, "a cluster is formed when all nodes agree");
}

/// <summary>
/// The phases of forming, in order. Within a phase members are independent of each other, but the steps of one member
/// keep their order.
/// </summary>
public enum FormationPhase
{
    /// <summary>Each node is prepared before any of them meet: timeout, functions, epoch, slots.</summary>
    Prepare,

    /// <summary>Every node meets every other.</summary>
    Meet,

    /// <summary>Wait until every node knows every other.</summary>
    AwaitMembership,

    /// <summary>Replicas follow their masters.</summary>
    Replicate,

    /// <summary>
    /// Each new replica meets the others again, which tells them its role at once instead of with later gossip.
    /// </summary>
    Announce,

    /// <summary>Nodes forget the old ids of members that lost their disks.</summary>
    Forget,

    /// <summary>Wait until all nodes agree on everything.</summary>
    AwaitAgreement,

    /// <summary>Each node gets its normal node timeout back.</summary>
    Restore,
}
