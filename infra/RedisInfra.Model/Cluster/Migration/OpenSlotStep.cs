using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Model.Cluster.Migration;

/// <summary>
/// A step for one slot that a stopped move left open. It is derived from the nodes' state alone; nothing is remembered.
/// </summary>
/// <param name="Reason">The reason, as a clause.</param>
public abstract record OpenSlotStep(int Slot, string Reason)
{
    /// <summary>
    /// Open both ends if necessary, move the remaining keys, commit. The source owns the slot; where both ends have a
    /// key, the source's value is right.
    /// </summary>
    /// <param name="From">The master that owns it.</param>
    /// <param name="To">The master that holds, or may hold, some of its keys.</param>
    public sealed record Finish(int Slot, Member From, Member To, string Reason) : OpenSlotStep(Slot, Reason);

    /// <summary>
    /// <c>SETSLOT STABLE</c> at one node that isn't part of the move. It has no key of the slot that the owner lacks.
    /// </summary>
    /// <param name="At">The node.</param>
    public sealed record Close(int Slot, Member At, string Reason) : OpenSlotStep(Slot, Reason);

    /// <summary>
    /// Announces a migration that the destination has committed to the other masters. The source, which has no keys
    /// left, is told first.
    /// </summary>
    /// <param name="Owner">The master that owns it now.</param>
    /// <param name="Tell">The nodes that don't know of it.</param>
    public sealed record Announce(int Slot, Member Owner, ImmutableArray<Member> Tell, string Reason)
        : OpenSlotStep(Slot, Reason);
}
