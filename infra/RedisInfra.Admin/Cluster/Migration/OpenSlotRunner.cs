using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>Finishes or closes slots that a stopped move left open.</summary>
internal sealed class OpenSlotRunner(MoveContext context, ObservedCluster observed, ClusterLoad load)
{
    private readonly ClusterMasters _masters = new(context, observed);

    public async Task RunAsync(ImmutableArray<OpenSlotStep> steps)
    {
        context.Tally.Touch();
        foreach (var close in steps.OfType<OpenSlotStep.Close>().GroupBy(step => step.At))
            await CloseAsync(close.Key, [.. close.Select(step => step.Slot)]);
        // Slots with the same owner are announced together.
        foreach (var group in steps.OfType<OpenSlotStep.Announce>().GroupBy(step => step.Owner))
            await AnnounceAsync(group.Key, [.. group]);
        foreach (var group in steps.OfType<OpenSlotStep.Finish>().GroupBy(step => (step.From, step.To)))
            await TellAsync(group.Key.From, group.Key.To, [.. group.Select(step => step.Slot)]);
        await new WindowRunner(context, observed, load).FinishAsync(steps.OfType<OpenSlotStep.Finish>());
    }

    /// <summary>
    /// After a failover of the source, tells the destination the new owner of all these slots at once. While the
    /// destination doesn't know the owner of even one slot, it reports that the cluster is down and accepts no keys at
    /// all.
    /// </summary>
    private async Task TellAsync(Member from, Member to, ImmutableArray<int> slots)
    {
        var source = _masters.ViewOf(from).Self;
        var replies = await context.ExecuteAsync(to, [SlotCommands.Nodes]);
        var known = WindowRoles.Read(to, replies[0]);
        var self = known.First(record => record.IsMyself);
        var window = new SlotWindow(from, source.Id, to, self.Id, slots, 0, IsResumed: true);
        if (!self.IsMaster)
            return;
        var untold = WindowRoles.SlotsWithUnknownOwner(known, window);
        if (untold.IsEmpty)
            return;
        await context.ExecuteAsync(to, [.. untold.Select(slot => SlotCommands.Owner(slot, source.Id))]);
        context.Tally.Step();
    }

    /// <summary>
    /// Closes slots where no key can be lost: at their owner, or at a member that has no keys of these slots.
    /// </summary>
    private async Task CloseAsync(Member member, ImmutableArray<int> slots)
    {
        // Gossip would correct a dead owner after the slots are closed, but the member would be down until then.
        var failed = _masters.ViewOf(member).Peers.Where(record => record.IsFailing).ToList();
        var outdated = slots.Where(slot => failed.Any(record => record.Slots.Contains(slot)));
        foreach (var group in outdated.GroupBy(_masters.OwnerOf))
            await TellAsync(group.Key, member, [.. group]);
        await DropCopiesAsync(member, slots);
        List<RespCommand> commands = [.. slots.Select(SlotCommands.CountKeys), SlotCommands.Nodes];
        var replies = await context.ExecuteAsync(member, commands);
        var self = WindowRoles.Read(member, replies[^1]).First(record => record.IsMyself);
        for (var i = 0; i < slots.Length; i++)
        {
            if (replies[i].Integer > 0 && !self.Slots.Contains(slots[i]))
                throw new MoveTroubleException($"{member.Name} got keys of slot {slots[i]}, which should be closed");
        }
        await context.ExecuteAsync(member, [.. slots.Select(SlotCommands.Stable)]);
        context.Tally.Step();
    }

    /// <summary>
    /// Deletes an importing member's keys of a slot if the slot's owner has all of those keys too (hazard 18).
    /// </summary>
    private async Task DropCopiesAsync(Member member, ImmutableArray<int> slots)
    {
        var counts = await context.ExecuteAsync(member, [.. slots.Select(SlotCommands.CountKeys)]);
        var held = slots.Zip(counts, (slot, count) => (Slot: slot, Keys: count.Integer))
            .Where(entry => entry.Keys > 0 && !_masters.ViewOf(member).Self.Slots.Contains(entry.Slot));
        foreach (var group in held.GroupBy(entry => _masters.OwnerOf(entry.Slot)))
        {
            var drops = await Leftovers.CopiesAsync(context.Nodes, member, group.Key, group, context.Abort)
                .SelectMany(slot => slot.Keys).SelectMany(key => SlotCommands.Drop(key.Name))
                .ToListAsync(context.Abort);
            foreach (var batch in drops.Chunk(2 * Leftovers.MaxKeys))
            {
                await context.ExecuteAsync(member, batch);
                context.Tally.Step();
            }
        }
    }

    private async Task AnnounceAsync(Member owner, ImmutableArray<OpenSlotStep.Announce> steps)
    {
        await context.Commits.EnterAsync();
        try
        {
            var id = _masters.ViewOf(owner).Self.Id;
            // Members are told in the order of each step's list, in which the old owner comes first.
            for (var turn = 0; turn < steps.Max(step => step.Tell.Length); turn++)
            {
                foreach (var recipient in steps.Where(step => step.Tell.Length > turn).GroupBy(step => step.Tell[turn]))
                {
                    await context.ExecuteAsync(
                        recipient.Key, [.. recipient.Select(step => SlotCommands.Owner(step.Slot, id))]);
                }
            }
            context.Tally.Step();
        }
        finally
        {
            context.Commits.Leave();
        }
    }
}
