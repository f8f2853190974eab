using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Moves the keys of an open window in batches of MIGRATE. The size of a batch is adapted so that it blocks the source
/// for about the budget; the same pipeline lists the keys of the next batch.
/// </summary>
internal sealed class KeyMover(
    MoveContext context, SlotWindow window, ServerAddress destination, SourcePace source, ILookup<int, long> sizes)
{
    private const int MaxTries = 4;
    private static readonly TimeSpan s_finishTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_retryPause = TimeSpan.FromMilliseconds(50);

    /// <summary>Number of keys that have moved.</summary>
    public long Moved { get; private set; }

    /// <summary>Moves the keys of slots.</summary>
    /// <param name="slots">The slots that hold keys, each with its estimated number of keys.</param>
    /// <param name="opening">Commands to send before the first keys are listed; each must reply OK.</param>
    public async Task MoveAsync(IEnumerable<(int Slot, long Keys)> slots, IReadOnlyList<RespCommand> opening)
    {
        var listing = new KeyListing(slots, source.Limits.Migrates,
            slot => (sizes.Contains(slot) ? sizes[slot].Max() : window.BytesPerKey) / source.Limits.Bytes);
        List<RespCommand> first = [.. opening, .. listing.NextCommands(source.Pace.Keys)];
        if (first.Count == 0)
            return;
        source.Pace.Expect(window.BytesPerKey);
        var replies = await context.ExecuteAsync(window.From, first);
        var batch = listing.Read(replies.AsSpan(opening.Count));
        while (true)
        {
            if (batch.Count == 0)
            {
                // The slots that were just listed have no more keys, but the remaining slots may have some.
                var further = listing.NextCommands(source.Pace.Keys);
                if (further.Count == 0)
                    return;
                batch = listing.Read(await context.ExecuteAsync(window.From, further));
                continue;
            }
            StopUnlessNearlyDone(listing);
            var next = await MoveBatchAsync(batch, listing);
            if (next is null)
                return; // Some keys failed; the check for an empty slot lists the remaining ones.
            batch = next;
        }
    }

    /// <summary>
    /// Stops if asked to, unless the window is nearly finished. The next run finishes a window that stays open.
    /// </summary>
    private void StopUnlessNearlyDone(KeyListing listing)
    {
        if (context.IsStopping && listing.Left / source.Pace.KeysPerSecond > s_finishTimeout.TotalSeconds)
            throw new OperationCanceledException(context.Stop);
    }

    private async Task<List<KeyGroup>?> MoveBatchAsync(List<KeyGroup> batch, KeyListing listing)
    {
        var commands = batch.Select(group => Migrate(group, batch.Count, replaces: false)).ToList();
        commands.AddRange(listing.NextCommands(source.Pace.Keys));
        var start = context.Nodes.Time.GetTimestamp();
        var replies = await context.SendAsync(window.From, commands, source.Limits.ReplyTimeout);
        var took = context.Nodes.Time.GetElapsedTime(start);
        var keys = batch.Sum(group => group.Keys.Count);
        source.Pace.Took(keys, took, source.RoundTrip);
        foreach (var (group, reply) in batch.Zip(replies))
            TrackTimeouts(group, group.Keys, reply);
        var failed = SelectForRetry(batch, replies, isRetry: false);
        Count(keys - failed.Sum(group => group.Keys.Count));
        if (failed.Count > 0)
        {
            await RetryAsync(failed);
            return null;
        }
        return listing.Read(replies.AsSpan(batch.Count));
    }

    /// <summary>
    /// Repeats MIGRATEs whose keys may now be at both the source and the destination, with REPLACE and for exactly
    /// these keys: the slot is MIGRATING, so the source has the right values (hazard 2). Only this migration can have
    /// copied the keys to the destination, which had no keys of the slot when the slot was opened.
    /// </summary>
    private async Task RetryAsync(List<KeyGroup> failed)
    {
        for (var tries = 1; failed.Count > 0; tries++)
        {
            if (tries == MaxTries)
                throw new MoveTroubleException($"MIGRATE to {window.To.Name} failed {tries} times: {source.LastError}");
            context.Options.Report?.Invoke(
                $"MIGRATE from {window.From.Name} to {window.To.Name}: {source.LastError}; trying again");
            await context.DelayAsync(s_retryPause * tries);
            // When the destination answers, it has processed everything that a broken link left in its buffers.
            await context.ExecuteAsync(window.To, [SlotCommands.Ping]);
            source.Pace.Halve();
            // The MIGRATEs are sent one by one, so that each gets the longest timeout.
            var replies = new List<RespValue>();
            foreach (var group in failed)
            {
                var answers = await context.SendAsync(
                    window.From,
                    [.. group.Keys.Select(key => SlotCommands.Exists(key.Bytes)), Migrate(group, 1, replaces: true)],
                    source.Limits.ReplyTimeout);
                TrackTimeouts(
                    group, group.Keys.Where((_, i) => answers[i] is { IsError: false, Integer: 1 }), answers[^1]);
                replies.Add(answers[^1]);
            }
            var keys = failed.Sum(group => group.Keys.Count);
            failed = SelectForRetry(failed, [.. replies], isRetry: true);
            Count(keys - failed.Sum(group => group.Keys.Count));
        }
    }

    /// <summary>Keeps track of the keys that may be at both the source and the destination.</summary>
    /// <param name="group">The keys of a MIGRATE.</param>
    /// <param name="present">The keys that the source had just before.</param>
    private void TrackTimeouts(KeyGroup group, IEnumerable<RespValue> present, RespValue reply)
    {
        var verdict = MigrateReplies.Judge(reply);
        if (verdict == MigrateVerdict.Ambiguous)
            context.TimedOut.Add(group, window.To);
        else if (verdict is MigrateVerdict.Done or MigrateVerdict.Busy)
            context.TimedOut.Remove(present);
    }

    /// <summary>Returns the groups to repeat; throws for errors that repeating can't fix.</summary>
    private List<KeyGroup> SelectForRetry(List<KeyGroup> batch, RespValue[] replies, bool isRetry)
    {
        var failed = new List<KeyGroup>();
        for (var i = 0; i < batch.Count; i++)
        {
            var verdict = MigrateReplies.Judge(replies[i]);
            if (verdict == MigrateVerdict.Done)
                continue;
            source.LastError = replies[i].Text;
            var where = $"slot {batch[i].Slot}, {window.From.Name} to {window.To.Name}: {replies[i].Text}";
            var mayReplace = isRetry || window.IsResumed;
            if (verdict == MigrateVerdict.Later)
                throw new MoveTroubleException(where);
            var isUnexpectedKey = verdict == MigrateVerdict.Busy && !mayReplace;
            if (verdict == MigrateVerdict.Never || isUnexpectedKey)
                throw new MoveTroubleException(where, isFinal: true);
            failed.Add(batch[i]);
        }
        return failed;
    }

    private RespCommand Migrate(KeyGroup group, int inBatch, bool replaces) => SlotCommands.Migrate(
        destination.Host, destination.Port, source.Limits.MigrateTimeout(inBatch), replaces, context.Nodes.Access,
        group.Keys.Select(key => key.Bytes));

    private void Count(long keys)
    {
        Moved += keys;
        context.Tally.Keys(keys);
    }
}
