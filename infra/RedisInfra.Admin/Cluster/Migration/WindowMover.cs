using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Moves one window: checks the source and the destination, opens the slots at the destination and then at the source,
/// moves the keys, checks that no key is left, and commits. If it is killed at any point, the next run can finish from
/// the members' state alone. <see cref="Leftovers"/> at the destination are deleted before the source opens the slots,
/// so that they can't mix with the moved keys.
/// </summary>
internal sealed class WindowMover(MoveContext context, ClusterMasters masters)
{
    private const int FewKeys = 16;

    public async Task RunAsync(SlotWindow window, SourcePace source)
    {
        await context.Arrivals.ReadyAsync(masters, window);
        var (destination, counts, untold, leftovers) = await ObserveAsync(window);
        var arrival = context.Arrivals.Begin(masters, window, counts.Sum(slot => slot.Keys));
        context.Tally.Touch();
        List<RespCommand> importing =
        [
            .. untold.Select(slot => SlotCommands.Owner(slot, window.FromId)),
            .. window.Slots.Select(slot => SlotCommands.Importing(slot, window.FromId)),
            .. leftovers.SelectMany(key => SlotCommands.Drop(key.Name)),
        ];
        var ping = context.PingAsync(window.From);
        // The speed so far says nothing about the next slot: a hash tag may gather many large keys in it (hazard 9).
        var sample = BigKeySample.MeasureAsync(context.Nodes, window.From,
            [.. counts.Where(slot => slot.Keys > FewKeys).Select(slot => slot.Slot)], context.Abort);
        await Task.WhenAll(ping, sample, context.ExecuteAsync(window.To, importing));
        source.Pinged(await ping);
        var keys = new KeyMover(
            context, window, destination, source, (await sample).ToLookup(key => key.Slot, key => key.Bytes));
        ImmutableArray<int> committed = [];
        try
        {
            await MoveAndCommitAsync(window, keys, counts);
            committed = window.Slots;
        }
        finally
        {
            // The keys of an interrupted window have moved too, and the window that resumes it doesn't see them.
            if (!committed.IsEmpty || keys.Moved > 0)
            {
                context.Tally.Slots(window.From, window.To, committed, keys.Moved,
                    (long)(keys.Moved * window.BytesPerKey), window.IsResumed);
            }
        }
        if (!window.IsResumed)
            await context.Arrivals.ConfirmAsync(masters, arrival);
    }

    private async Task MoveAndCommitAsync(SlotWindow window, KeyMover keys, List<(int Slot, long Keys)> counts)
    {
        IReadOnlyList<RespCommand> opening =
            [.. window.Slots.Select(slot => SlotCommands.Migrating(slot, window.ToId))];
        var left = counts;
        var wait = context.StartWait($"the remaining keys to leave {window.From.Name}");
        while (true)
        {
            var movedBefore = keys.Moved;
            await keys.MoveAsync(left, opening);
            opening = [];
            left = await new WindowCommit(context, masters, window).TryAsync();
            if (left.Count == 0)
                break;
            if (keys.Moved > movedBefore)
                wait.Renew();
            // Keys that are listed but don't move (such as expired ones while clients are paused) need time.
            await wait.PauseAsync(context.Abort);
        }
    }

    /// <summary>
    /// Reads the views of the source and the destination, and their keys in these slots; changes nothing.
    /// </summary>
    private async Task<WindowState> ObserveAsync(SlotWindow window)
    {
        List<RespCommand> commands =
            [SlotCommands.Nodes, .. window.Slots.Select(SlotCommands.CountKeys), ReplicaMigrationMarker.ReadCommand];
        var atSource = context.SendAsync(window.From, commands);
        var atDestination = context.SendAsync(window.To, commands);
        await Task.WhenAll(atSource, atDestination);
        var sourceReplies = await atSource;
        var destinationReplies = await atDestination;
        var sourceView = WindowRoles.Read(window.From, sourceReplies[0]);
        var destinationView = WindowRoles.Read(window.To, destinationReplies[0]);
        var problem = WindowRoles.SourceProblem(sourceView, window, isOpen: false)
            ?? WindowRoles.DestinationProblem(destinationView, window, isOpen: false)
            ?? WindowRoles.EpochProblem(sourceView, destinationView, window);
        if (!window.IsResumed)
        {
            problem ??= StopMarker.Problem(window.From, sourceReplies[^1])
                ?? StopMarker.Problem(window.To, destinationReplies[^1]);
        }
        if (problem is not null)
            throw new MoveTroubleException(problem);
        var leftovers = window.IsResumed ? [] : await LeftoversAsync(
            window, [.. window.Slots.Where((_, i) => destinationReplies[i + 1].Integer > 0)]);
        var counts = new List<(int, long)>();
        for (var i = 0; i < window.Slots.Length; i++)
        {
            if (sourceReplies[i + 1].Integer > 0)
                counts.Add((window.Slots[i], sourceReplies[i + 1].Integer));
        }
        var record = sourceView.First(node => node.Id == window.ToId);
        return new WindowState(
            record.Address, counts, WindowRoles.SlotsWithUnknownOwner(destinationView, window), leftovers);
    }

    /// <summary>Returns the destination's keys of these slots; throws if the source lacks any of them.</summary>
    private async Task<IReadOnlyList<HeldKey>> LeftoversAsync(SlotWindow window, ImmutableArray<int> slots)
    {
        if (slots.IsEmpty)
            return [];
        var keys = await Leftovers.ListAsync(context.Nodes, window.To, slots, context.Stop);
        var missing = keys.Count > Leftovers.MaxKeys ? keys
            : await Leftovers.MissingAsync(context.Nodes, window.From, keys, context.Stop);
        if (missing.Count == 0)
            return keys;
        throw new DiagnosticException([.. missing.GroupBy(key => key.Slot).Select(
            slot => ClusterErrors.KeysMissingAtOwner.At(
                $"slot {slot.Key}",
                $"This slot must move from {window.From.Name} to {window.To.Name}, which already has "
                    + $"{Amounts.Count(slot.Count(), "key")} of it that the owner lacks, or too many to compare.",
                remedy: $"{DestructiveAdvice.DeleteKeysOfSlots(window.To.Name)}."))]);
    }

    /// <summary>What both members report before a window is opened.</summary>
    /// <param name="Destination">The address at which the source reaches the destination.</param>
    /// <param name="Counts">The slots of which the source has keys.</param>
    /// <param name="Untold">See <see cref="WindowRoles.SlotsWithUnknownOwner"/>.</param>
    /// <param name="Leftovers">The destination's outdated keys of these slots.</param>
    private sealed record WindowState(
        ServerAddress Destination, List<(int Slot, long Keys)> Counts, ImmutableArray<int> Untold,
        IReadOnlyList<HeldKey> Leftovers);
}
