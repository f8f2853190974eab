using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Checks whether the source and the destination of a window still have the planned roles. Replicas don't know open
/// slots, so after a failover the slots aren't open any more (hazard 7). Pure.
/// </summary>
internal static class WindowRoles
{
    /// <summary>Reads a reply to CLUSTER NODES.</summary>
    /// <exception cref="MoveTroubleException">The reply is an error.</exception>
    public static ImmutableArray<NodeRecord> Read(Member member, RespValue reply) =>
        reply.IsError
            ? throw new MoveTroubleException($"{member.Name}: CLUSTER NODES: {reply.Text}")
            : ClusterNodesText.Parse(reply.Text);

    /// <summary>Returns why the source can't send now, or null.</summary>
    public static string? SourceProblem(ImmutableArray<NodeRecord> records, SlotWindow window, bool isOpen)
    {
        if (SelfProblem(records, window.From, window.FromId) is { } problem)
            return problem;
        var self = records.First(record => record.IsMyself);
        if (OwnershipProblem(records, window, window.From) is { } unowned)
            return unowned;
        if (OpenProblem(records, self, window, OpenSlotDirection.Migrating, window.ToId, isOpen) is { } open)
            return open;
        var other = records.FirstOrDefault(record => record.Id == window.ToId && !record.IsHandshake);
        if (other is null)
            return $"{window.From.Name} doesn't know {window.To.Name}";
        if (!other.IsMaster)
            return $"{window.From.Name} considers {window.To.Name} a replica";
        if (other.IsFailing || !other.IsConnected)
            return $"{window.From.Name} has lost {window.To.Name}";
        return null;
    }

    /// <summary>Returns why the destination can't receive now, or null.</summary>
    public static string? DestinationProblem(ImmutableArray<NodeRecord> records, SlotWindow window, bool isOpen)
    {
        if (SelfProblem(records, window.To, window.ToId) is { } problem)
            return problem;
        var self = records.First(record => record.IsMyself);
        if (OpenProblem(records, self, window, OpenSlotDirection.Importing, window.FromId, isOpen) is { } open)
            return open;
        var other = records.FirstOrDefault(record => record.Id == window.FromId && !record.IsHandshake);
        if (other is null)
            return $"{window.To.Name} doesn't know {window.From.Name}";
        if (!other.IsMaster)
            return $"{window.To.Name} considers {window.From.Name} a replica";
        if (other.IsFailing)
            return $"{window.To.Name} believes that {window.From.Name} is down";
        var untold = isOpen ? [] : SlotsWithUnknownOwner(records, window);
        var unowned = window.Slots.FirstOrDefault(slot => !other.Slots.Contains(slot) && !untold.Contains(slot), -1);
        return unowned >= 0 ? $"{window.To.Name} doesn't know that {window.From.Name} owns slot {unowned}" : null;
    }

    /// <summary>Returns why the destination doesn't own the slots that it has received, or null.</summary>
    public static string? OwnerProblem(ImmutableArray<NodeRecord> records, SlotWindow window) =>
        SelfProblem(records, window.To, window.ToId) ?? OwnershipProblem(records, window, window.To);

    /// <summary>
    /// Finds resumed slots whose new owner the destination doesn't know: the source got the slots in a failover, and a
    /// member ignores gossip about a slot's owner while it imports that slot. The destination must be told with SETSLOT
    /// NODE, which only sets what it would have accepted from gossip.
    /// </summary>
    public static ImmutableArray<int> SlotsWithUnknownOwner(ImmutableArray<NodeRecord> records, SlotWindow window)
    {
        var source = records.FirstOrDefault(record => record.Id == window.FromId);
        if (!window.IsResumed || source is not { IsMaster: true })
            return [];
        return [.. window.Slots.Where(slot => !source.Slots.Contains(slot) && !HasBetterClaim(slot))];

        bool HasBetterClaim(int slot) => records
            .Where(record => record.Slots.Contains(slot))
            .Any(record => record.IsMyself || record.ConfigEpoch >= source.ConfigEpoch);
    }

    /// <summary>
    /// Checks the config epochs, and returns the problem or null. If a destination takes slots with an epoch that isn't
    /// above the source's, the source's next heartbeat wins the slots back, and their keys are lost (hazard 8). The
    /// destination only chooses a higher epoch if it knows the source's epoch. A source that shares its epoch with
    /// another master may choose a new epoch at any moment, which would then be the highest.
    /// </summary>
    public static string? EpochProblem(
        ImmutableArray<NodeRecord> atSource, ImmutableArray<NodeRecord> atDestination, SlotWindow window)
    {
        var epoch = atSource.First(record => record.IsMyself).ConfigEpoch;
        var isKnown = atDestination.Any(record => record.Id == window.FromId && record.ConfigEpoch >= epoch);
        if (!isKnown)
            return $"{window.To.Name} hasn't heard of {window.From.Name}'s config epoch {epoch}";
        var twin = atSource.Concat(atDestination)
            .Where(record => record is { IsMaster: true, IsHandshake: false, IsFailing: false })
            .FirstOrDefault(record => record.Id != window.FromId && record.ConfigEpoch == epoch);
        return twin is null ? null
            : $"{window.From.Name} and {twin.Id.Short} have the same config epoch {epoch}; they will soon agree";
    }

    private static string? OwnershipProblem(ImmutableArray<NodeRecord> records, SlotWindow window, Member member)
    {
        var owned = records.First(record => record.IsMyself).Slots;
        var unowned = window.Slots.FirstOrDefault(slot => !owned.Contains(slot), -1);
        return unowned >= 0 ? $"{member.Name} doesn't own slot {unowned} any more" : null;
    }

    private static string? SelfProblem(ImmutableArray<NodeRecord> records, Member member, NodeId id)
    {
        var self = records.FirstOrDefault(record => record.IsMyself);
        if (self is null || self.Id != id)
            return $"{member.Name} is a different node now";
        return self.IsMaster ? null : $"{member.Name} has become a replica";
    }

    /// <summary>
    /// Checks that the window's slots are open towards the peer, or, before they are opened, not open at all. Returns
    /// the problem or null.
    /// </summary>
    private static string? OpenProblem(
        ImmutableArray<NodeRecord> records, NodeRecord self, SlotWindow window, OpenSlotDirection direction,
        NodeId peer, bool isOpen)
    {
        if (self.OpenSlots.IsEmpty && !isOpen)
            return null;
        var open = self.OpenSlots.ToDictionary(slot => slot.Slot);
        var name = direction == OpenSlotDirection.Migrating ? window.From.Name : window.To.Name;
        foreach (var slot in window.Slots)
        {
            if (!open.TryGetValue(slot, out var openSlot))
            {
                if (isOpen)
                    return $"slot {slot} isn't open at {name} any more";
                continue;
            }
            var mayFollowFailover = window.IsResumed && !isOpen;
            var isPeer = openSlot.Peer == peer || (mayFollowFailover && IsReplaced(records, openSlot.Peer, peer));
            if (openSlot.Direction != direction || !isPeer)
                return $"slot {slot} is open at {name} towards another node";
            if (!isOpen && !window.IsResumed)
                return $"slot {slot} is open at {name} already";
        }
        return null;
    }

    /// <summary>
    /// Whether the peer that an open slot names has become a replica of this master in a failover, or has failed and
    /// lost its slots. The slot is then opened again towards the new master, which the plan has identified.
    /// </summary>
    private static bool IsReplaced(ImmutableArray<NodeRecord> records, NodeId id, NodeId master)
    {
        var peer = records.FirstOrDefault(record => record.Id == id);
        var isDead = peer is { HasSlots: false } && peer.Flags.HasFlag(NodeFlags.Failed);
        return isDead || peer?.Master == master;
    }
}
