using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Carries out one atomic migration: checks the source and the destination, starts the migration, waits for its end,
/// and reads the result from the masters. A migration is asynchronous and may fail without an error, so only the slots
/// that the masters report are trusted.
/// </summary>
internal sealed class AtomicTask(
    MoveContext context, ClusterMasters masters, SlotWindow window, SlotTaskDialect dialect)
{
    private const int PollsBetweenCounts = 10;
    private const int MaxFailures = 10;
    private static readonly TimeSpan s_finishTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_trimTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_cancelTimeout = TimeSpan.FromSeconds(5);
    private long _counted;
    private long _maxCounted;
    private long _lastProgress;

    /// <summary>Whether the migration has made no progress for so long that the whole move is about to stop.</summary>
    private bool Hangs => context.Nodes.Time.GetElapsedTime(_lastProgress) > context.Options.StallTimeout * 0.75;

    public async Task RunAsync()
    {
        await context.Arrivals.ReadyAsync(masters, window);
        await WaitUntilEpochIsKnownAsync();
        var keys = await CheckMembersAsync();
        await context.Imports.BeginAsync(masters, window, dialect);
        var arrival = context.Arrivals.Begin(masters, window, keys);
        var requestedAt = context.Nodes.Time.GetTimestamp();
        var id = await StartAsync();
        var handoff = context.Handoffs.Started(window, dialect, id, requestedAt);
        try
        {
            await FollowAsync(id, keys);
            await context.Imports.FinishedAsync(window);
            await masters.AgreeAsync(window);
        }
        catch
        {
            Count(0);
            throw;
        }
        Count(keys);
        context.Failures.Clear();
        context.Tally.Slots(window.From, window.To, window.Slots, keys, (long)(keys * window.BytesPerKey),
            isResumed: false);
        await context.Handoffs.FinishedAsync(handoff);
        await context.Arrivals.ConfirmAsync(masters, arrival);
    }

    /// <summary>Checks the views of the source and the destination; returns the number of keys to move.</summary>
    private async Task<long> CheckMembersAsync()
    {
        List<RespCommand> commands = [SlotCommands.Nodes, .. window.Slots.Select(SlotCommands.CountKeys)];
        var atSource = context.SendAsync(window.From, commands);
        var atDestination = context.SendAsync(window.To, commands);
        await Task.WhenAll(atSource, atDestination);
        var source = await atSource;
        var destination = await atDestination;
        var problem = WindowRoles.SourceProblem(WindowRoles.Read(window.From, source[0]), window, isOpen: false)
            ?? WindowRoles.DestinationProblem(WindowRoles.Read(window.To, destination[0]), window, isOpen: false);
        if (problem is not null)
            throw new MoveTroubleException(problem);
        // A failed migration leaves keys, which the server deletes in the background.
        var left = destination.Skip(1).Sum(count => count.Integer);
        if (left > 0)
        {
            await WaitUntilTrimmedAsync(left);
            throw new MoveTroubleException($"{window.To.Name} held key(s) of slots that it doesn't own");
        }
        return source.Skip(1).Sum(count => count.Integer);
    }

    /// <summary>
    /// Waits until the destination has deleted the keys of a failed migration. That may never happen: a promoted
    /// replica keeps the keys that its master was about to delete.
    /// </summary>
    private async Task WaitUntilTrimmedAsync(long left)
    {
        var wait = context.StartWait($"{window.To.Name} to delete the keys of a failed migration", s_trimTimeout);
        while (left > 0)
        {
            context.Stop.ThrowIfCancellationRequested();
            context.Tally.WaitReason = $"{window.To.Name} still holds {left} key(s) of slots that it doesn't own";
            if (!await wait.TryPauseAsync(context.Abort))
            {
                throw new DiagnosticException(ClusterErrors.KeysMissingAtOwner.At(
                    window.ToString(),
                    $"{window.To.Name} has {Amounts.Count(left, "key")} of these slots although it doesn't own them, "
                        + "and doesn't delete these keys.",
                    cause: "Slots can only move to a member that has none of their keys.",
                    remedy: $"{DestructiveAdvice.DeleteKeysOfSlots(window.To.Name)}."));
            }
            var counts = await context.SendAsync(window.To, [.. window.Slots.Select(SlotCommands.CountKeys)]);
            var now = counts.Sum(count => count.Integer);
            if (now != left)
                wait.Renew();
            left = now;
        }
    }

    /// <summary>
    /// Waits until all masters know the source's config epoch. A destination chooses an epoch above all epochs that it
    /// knows. If another move that ends at the same time chooses the source's epoch, the source switches to a higher
    /// epoch, perhaps higher than this destination's. The source would then win the slots back, and new writes would be
    /// lost (hazard 8).
    /// </summary>
    private async Task WaitUntilEpochIsKnownAsync()
    {
        var wait = context.StartWait($"all masters to know the config epoch of {window.From.Name}");
        while (await FindEpochProblemAsync() is { } problem)
        {
            context.Tally.WaitReason = problem;
            await wait.PauseAsync(context.Abort);
        }
    }

    private async Task<string?> FindEpochProblemAsync()
    {
        var replies = await context.ExecuteAsync(window.From, [SlotCommands.Nodes]);
        var source = new MasterView(window.From, replies[0].Text).Self;
        if (source.Id != window.FromId)
            throw new MoveTroubleException($"{window.From.Name} is a different node now");
        var unaware = await masters.UnawareOfEpochAsync(source);
        if (unaware is null)
            return null;
        return $"{unaware.Name} hasn't heard of {window.From.Name}'s config epoch {source.ConfigEpoch}";
    }

    /// <summary>Starts the migration and finds its id in the server's list.</summary>
    private async Task<string> StartAsync()
    {
        context.Tally.Touch();
        var coordinator = dialect.Coordinator(window);
        var replies = await context.SendAsync(coordinator, [dialect.List, dialect.Start(window), dialect.List]);
        if (replies[1].IsError)
            throw Failed($"{coordinator.Name}: {replies[1].Text}");
        var before = dialect.Read(replies[0]).Select(task => task.Id).ToHashSet(StringComparer.Ordinal);
        var slots = SlotSet.FromSlots(window.Slots);
        var begun = dialect.Read(replies[2])
            .FirstOrDefault(task => !before.Contains(task.Id) && SlotSet.Parse(task.Slots).Equals(slots));
        if (begun is null)
            throw new MoveTroubleException($"{coordinator.Name} doesn't list the migration that it started");
        return begun.Id;
    }

    private async Task FollowAsync(string id, long keys)
    {
        var state = "";
        long? stoppingSince = null;
        for (var poll = 1; ; poll++)
        {
            var task = await ReadStateAsync(id);
            if (task is null)
                return; // A restarted server has forgotten it; the masters show the result.
            if (task.IsDone)
                return;
            if (task.State != state)
                RecordProgress();
            if (task.HasEnded)
                throw Ended(task);
            state = task.State;
            context.Tally.WaitReason = $"{window.From.Name} to {window.To.Name}: {state}";
            if (poll % PollsBetweenCounts == 0)
                await CountAsync(keys);
            if (context.IsStopping)
            {
                stoppingSince ??= context.Nodes.Time.GetTimestamp();
                if (context.Nodes.Time.GetElapsedTime(stoppingSince.Value) > s_finishTimeout)
                    await CancelAsync(id);
            }
            else if (Hangs && context.Options.Method is null)
            {
                context.Failures.HungIn = state;
                await CancelAsync(id);
            }
            await DelayAsync(id);
        }
    }

    /// <summary>Reads the migration's state; null if the server doesn't know it.</summary>
    private async Task<SlotTaskState?> ReadStateAsync(string id)
    {
        var coordinator = dialect.Coordinator(window);
        RespValue[] replies;
        try
        {
            replies = await context.SendAsync(coordinator, [dialect.Status(id)]);
        }
        catch (OperationCanceledException)
        {
            await CancelAsync(id);
            throw;
        }
        if (replies[0].IsError)
            throw new MoveTroubleException($"{coordinator.Name}: {replies[0].Text}");
        var task = dialect.Read(replies[0]).FirstOrDefault(candidate => candidate.Id == id);
        if (task is null && !await DestinationOwnsSlotsAsync())
            throw new MoveTroubleException($"{coordinator.Name} has forgotten the migration");
        return task;
    }

    private async Task DelayAsync(string id)
    {
        try
        {
            await context.DelayAsync(context.Options.SettlePoll);
        }
        catch (OperationCanceledException)
        {
            await CancelAsync(id);
            throw;
        }
    }

    /// <summary>Whether the destination reports that it owns all slots.</summary>
    private async Task<bool> DestinationOwnsSlotsAsync()
    {
        var replies = await context.ExecuteAsync(window.To, [SlotCommands.Nodes]);
        var self = WindowRoles.Read(window.To, replies[0]).First(record => record.IsMyself);
        return SlotSet.FromSlots(window.Slots).Except(self.Slots).IsEmpty;
    }

    /// <summary>
    /// Cancels the migration: all slots and keys stay at the source. If it is too late for that, the end of the
    /// migration is awaited. If the ACL forbids EVAL, the server finishes the migration by itself.
    /// </summary>
    private async Task CancelAsync(string id)
    {
        using var deadline = new CancellationTokenSource(s_cancelTimeout, context.Nodes.Time);
        var wait = context.StartWait($"the migration {id} to end", s_cancelTimeout);
        try
        {
            do
            {
                var replies = await context.Nodes.SendAsync(
                    dialect.Coordinator(window), [dialect.Cancel(id), dialect.Status(id)], default, deadline.Token);
                if (replies[1].IsError)
                    return;
                var task = dialect.Read(replies[1]).FirstOrDefault(task => task.Id == id);
                if (task is null or { HasEnded: true })
                    return;
            }
            while (await wait.TryPauseAsync(deadline.Token));
        }
        catch (Exception exception)
            when (exception.IsRequestFailure() || exception is OperationCanceledException)
        {
            // The next run will find the migration, or its result.
        }
    }

    private Exception Ended(SlotTaskState task)
    {
        if (context.IsStopping)
            return new OperationCanceledException(context.Stop);
        var error = task.Error.Trim().TrimEnd('.');
        var reason = error.Length > 0 ? $": {error}" : "";
        return Failed($"{window.From.Name} to {window.To.Name}: the migration {task.State}{reason}");
    }

    /// <summary>
    /// Creates the error for a failed migration. The migration is retried a few times, because a member may be about to
    /// be failed over. Then <see cref="Rebalancer"/> falls back to windows, unless the user has chosen this method and
    /// must learn why it fails.
    /// </summary>
    private MoveTroubleException Failed(string reason) =>
        new(reason, isFinal: context.Failures.Add() >= MaxFailures && context.Options.Method is not null);

    /// <summary>Counts the keys that have arrived, for progress.</summary>
    private async Task CountAsync(long keys)
    {
        var counts = await context.SendAsync(window.To, [.. window.Slots.Select(SlotCommands.CountKeys)]);
        Count(Math.Min(keys, counts.Sum(count => count.Integer)));
    }

    private void RecordProgress()
    {
        context.Tally.Step();
        _lastProgress = context.Nodes.Time.GetTimestamp();
    }

    private void Count(long keys)
    {
        if (keys > _maxCounted)
        {
            _maxCounted = keys;
            RecordProgress();
        }
        context.Tally.Keys(keys - _counted);
        _counted = keys;
    }
}
