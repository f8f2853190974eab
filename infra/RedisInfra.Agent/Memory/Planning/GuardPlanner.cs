using RedisInfra.Contract.Memory;

namespace RedisInfra.Agent.Memory.Planning;

/// <summary>
/// Decides how the agent keeps a server below its memory limit: it defragments the server, slows writers, and as the
/// last resort gives up a save. Writers wait twice as long in each further attempt, but never a second. Pure.
/// </summary>
public sealed class GuardPlanner(GuardLimits limits)
{
    /// <summary>The interval of observations while the guard is busy.</summary>
    public static readonly TimeSpan BusyInterval = TimeSpan.FromMilliseconds(20);

    /// <summary>
    /// How long a loading server is suspended. Such a server refuses MEMORY PURGE, and its allocator only returns empty
    /// pages after 10 s (dirty_decay_ms of jemalloc).
    /// </summary>
    public static readonly TimeSpan LoadingBreak = TimeSpan.FromSeconds(10);

    /// <summary>The wait of writers at the threshold. It doubles until a save is given up.</summary>
    private static readonly TimeSpan s_shortestWait = TimeSpan.FromMilliseconds(100);

    /// <summary>The time for a replica or a backup to ask again for a transfer that was given up.</summary>
    private static readonly TimeSpan s_transferPatience = TimeSpan.FromSeconds(30);

    /// <summary>A save starts again after this time, unless the server's own rules have started it before.</summary>
    private static readonly TimeSpan s_repeatDelay = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Up to 0.8 s. A longer wait would run into the timeouts of clients, and the writes that queue up on a shared
    /// connection meanwhile would copy more pages at once than the guard can react to.
    /// </summary>
    private const int Doublings = 3;

    /// <summary>The fill of the replication buffer above which writers wait for a full sync.</summary>
    private const double BufferThreshold = 0.5;

    /// <summary>About as fast as the kernel copies the pages that one thread changes.</summary>
    private const double FastestBytesPerSecond = 1.5e9;

    /// <summary>
    /// The time until the next measurement; null if the server is too empty to need more than a routine.
    /// </summary>
    /// <param name="used">The memory in use, in bytes.</param>
    /// <param name="hasChanged">Whether that amount has changed noticeably since the last measurement.</param>
    public TimeSpan? IntervalAt(long used, bool hasChanged)
    {
        // Below a third of the limit, there is room for a copy of all data, and for as much new data.
        if (!hasChanged && used < limits.Limit / 3)
            return null;

        var room = (hasChanged ? limits.Threshold : limits.Limit) - used;
        var interval = TimeSpan.FromSeconds(room / FastestBytesPerSecond);
        return interval > BusyInterval ? interval : BusyInterval;
    }

    /// <summary>Whether the server must be asked for details although its memory hasn't changed.</summary>
    public bool IsCloseToLimit(long used) => used > limits.DefragmentAbove;

    public GuardPlan Next(GuardState previous, MemoryObservation server)
    {
        var state = Advance(previous, server);
        var isAlreadyStopped = server.Child == state.GivenUp?.Child;
        var stopsChild = server.Used > limits.GiveUpAbove && !isAlreadyStopped ? server.Child : null;
        if (stopsChild is { } child)
            state = state with { GivenUp = GiveUp(state, server, child) };

        // A quick save may have ended before its title is seen.
        var repeats = WorkToRepeat(state, server);
        if (repeats is { } work)
            state = state with { ChildWork = work };

        var suspendsLoading = NeedsLoadingBreak(state, server);
        if (suspendsLoading)
            state = state with { LowestSinceBreak = server.Used };

        var needsDefragmentation = NeedsDefragmentation(server);
        return new(state)
        {
            StopsChild = stopsChild,
            SuspendsLoading = suspendsLoading,
            Repeats = repeats,
            Slows = Slowdown(state, server),
            WatchesSync = server.IsMaster && server.IsSyncing,
            Defragments = needsDefragmentation && server.CanDefragment,
            LacksDefragmentation = needsDefragmentation && !server.CanDefragment,
            Purges = IsCloseToLimit(server.Used) && server.Purgeable > limits.Step / 4 && !server.Info.IsLoading,
        };
    }

    private static GuardState Advance(GuardState state, MemoryObservation server)
    {
        // A child that has ended has no title, and stays until the server notices its end.
        var hasLostTitle = server.ChildTitle == "";
        return new()
        {
            Child = server.Child,
            ChildWork = hasLostTitle ? state.ChildWork : server.Work,
            GivenUp = StillUnfinished(state, server),
            LowestSinceBreak = server.Info.IsLoading ? Math.Min(state.LowestSinceBreak, server.Used) : server.Used,
            AwaitsReplica = server is { IsMaster: true, ReplicationFill: > BufferThreshold }
                && (server.IsSyncing || (state.AwaitsReplica && server.AreReplicasAlive)),
        };
    }

    /// <summary>The work that was given up, without what has been done since, or what nobody wants any more.</summary>
    private static GuardState.Unfinished? StillUnfinished(GuardState state, MemoryObservation server)
    {
        if (state.GivenUp is not { } givenUp)
            return null;

        var due = givenUp.Due.ToList();
        var hasChildFinished = state.Child is { } child && child != server.Child && child != givenUp.Child;
        if (hasChildFinished)
            due.Remove(state.ChildWork);

        var isTransferOverdue = server.Child is null && server.Now - givenUp.At > s_transferPatience;
        if (isTransferOverdue)
            due.Remove(ChildWork.Transfer);
        return due is [] ? null : givenUp with { Due = due };
    }

    private static GuardState.Unfinished GiveUp(GuardState state, MemoryObservation server, int child)
    {
        var earlier = state.GivenUp;
        // Writers aren't slowed during an atomic migration, so its failure says nothing about their wait.
        var attempts = (earlier?.Attempts ?? 0) + (server.IsMigrating ? 0 : 1);
        var due = (earlier?.Due ?? []).Union([state.ChildWork]);
        return new([.. due], child, attempts, server.Now);
    }

    private static ChildWork? WorkToRepeat(GuardState state, MemoryObservation server)
    {
        if (state.GivenUp is not { } givenUp || server.Child is not null || server.Info.IsLoading)
            return null;
        if (server.Now - givenUp.At < s_repeatDelay)
            return null;

        // A rewrite comes first, because up may be waiting for it.
        if (givenUp.Due.Contains(ChildWork.Rewrite))
            return ChildWork.Rewrite;
        return givenUp.Due.Contains(ChildWork.Snapshot) ? ChildWork.Snapshot : null;
    }

    /// <summary>Each break needs new growth, so memory that can't be freed doesn't delay the start for long.</summary>
    private bool NeedsLoadingBreak(GuardState state, MemoryObservation server)
    {
        var isWasteful = server.Used - server.Info.Number("used_memory") > limits.Limit / 10;
        var isHigh = server.Used > limits.DefragmentAbove - limits.Step;
        var hasGrown = server.Used > state.LowestSinceBreak + (limits.Step / 2);
        return server.Info.IsLoading && isWasteful && isHigh && hasGrown;
    }

    private bool NeedsDefragmentation(MemoryObservation server)
    {
        var isUnderWay = Defragmentation.IsIn(server.Settings);
        if (server.Fragmented < (isUnderWay ? limits.Step / 2 : limits.Step))
            return false;

        // An AOF repeats the history that has fragmented the memory, and a loading server has no clients to disturb.
        if (server.Info.IsLoading)
            return true;
        return server.Used > limits.DefragmentAbove - (isUnderWay ? limits.Step / 2 : 0);
    }

    private GuardPlan.Slowdown? Slowdown(GuardState state, MemoryObservation server)
    {
        // CLIENT PAUSE cancels an atomic migration, and can crash the source during the handoff (seen with Redis 8.6).
        if (server.IsMigrating || server.Info.IsLoading || server.MaxWait == TimeSpan.Zero)
            return null;

        // A client that hangs is only better than a server that is killed.
        var isLastResort = server.Child is null && server.Used > limits.Threshold;
        if (server.DoesPauseHangPipelines && !isLastResort)
            return null;

        GuardPlan.Slowdown?[] needs = [ForMemory(state, server), ForSync(state, server), ForReplica(server)];
        var longest = needs.MaxBy(need => need?.Wait);
        return longest?.Wait > server.MaxWait ? longest with { Wait = server.MaxWait } : longest;
    }

    private GuardPlan.Slowdown? ForMemory(GuardState state, MemoryObservation server)
    {
        var fill = Math.Clamp((double)(server.Used - limits.Threshold) / (limits.GiveUpAbove - limits.Threshold), 0, 1);

        // Writers are slowed from the start of another attempt, and before it, so that a replica can catch up.
        if (state.GivenUp is { Attempts: > 0 } givenUp)
        {
            var isAboutToStart = server.Now - givenUp.At < 2 * s_repeatDelay;
            if (server.Child is not null || isAboutToStart)
                return new(WaitAt(fill, givenUp.Attempts), "a save that was given up is repeated");
        }

        var cause = server.Used > limits.Threshold ? CauseThatWaitingHelps(server) : null;
        return cause is null ? null : new(WaitAt(fill), cause);
    }

    /// <summary>Null if only data and clients fill the memory. Slowing writers would then never end.</summary>
    private string? CauseThatWaitingHelps(MemoryObservation server)
    {
        if (server.Child is not null)
            return "the pages that change during a save or a sync are copied";
        if (server.AofBuffer > limits.Step)
            return "writes wait for the disk";

        var isFragmented = server.Fragmented > limits.Step;
        var isLastResort = server.Used > limits.GiveUpAbove;
        return isFragmented && (server.CanDefragment || isLastResort) ? "the memory is fragmented" : null;
    }

    private static GuardPlan.Slowdown? ForSync(GuardState state, MemoryObservation server)
    {
        var fill = (server.ReplicationFill - BufferThreshold) / (1 - BufferThreshold);
        return state.AwaitsReplica
            ? new(WaitAt(fill), "the writes since a full sync fill the replication buffer")
            : null;
    }

    private static GuardPlan.Slowdown? ForReplica(MemoryObservation server) =>
        server.IsMaster && server.RequestedWait > TimeSpan.Zero
            ? new(server.RequestedWait, "a replica is close to its memory limit")
            : null;

    /// <param name="fill">How much of the room is used up: 0 where slowing begins, and 1 where no room is left.</param>
    /// <param name="attempts">How often the wait is doubled because earlier attempts have failed.</param>
    private static TimeSpan WaitAt(double fill, int attempts = 0) =>
        s_shortestWait * Math.Pow(2, Math.Min((Doublings * fill) + attempts, Doublings));
}
