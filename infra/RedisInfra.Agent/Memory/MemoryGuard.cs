using RedisInfra.Agent.Memory.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Memory;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Memory;

/// <summary>
/// Keeps a server below the memory limit of its container, and executes the decisions of <see cref="GuardPlanner"/>.
/// It has a loop and connections of its own, so that it never waits for a volume or for the supervisor.
/// </summary>
internal sealed class MemoryGuard
{
    /// <summary>The supervisor wakes the guard every second, so this only counts while the supervisor hangs.</summary>
    private static readonly TimeSpan s_routineInterval = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan s_retryInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_requestInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>A master slows its writers for this time after a replica has asked for it.</summary>
    private static readonly TimeSpan s_requestLifetime = TimeSpan.FromMilliseconds(600);

    /// <summary>Smaller changes of the memory aren't worth a question to the server.</summary>
    private const long NoticeableBytes = 1 << 20;

    private readonly ServerFiles _files;
    private readonly Pod _pod;
    private readonly LocalServer _server;
    private readonly MemoryReader _reader;
    private readonly WriteThrottle _throttle;
    private readonly Pause _pause;
    private readonly Func<TimeSpan, Task> _askMaster;
    private readonly long _startedAt;
    private GuardLimits _limits;
    private GuardRecord _record = new();
    private State _state = new(Process: null);
    private Request _request = new(TimeSpan.Zero, At: 0);
    private Task _asking = Task.CompletedTask;
    private long _askedAt;

    /// <param name="files">The files of this pod's server.</param>
    /// <param name="askMaster">Asks the guard of this replica's master to slow writers. It never fails.</param>
    public MemoryGuard(ServerFiles files, Func<TimeSpan, Task> askMaster)
    {
        _files = files;
        _pod = files.Pod;
        _limits = new(Declared.Limit, files.MaxMemory);
        _askMaster = askMaster;
        _server = new LocalServer(files);
        _reader = new MemoryReader(files, _server);
        _throttle = new WriteThrottle(_pod.Time, new LocalServer(files));
        _pause = new Pause(_pod.Time);
        _startedAt = _pod.Time.GetTimestamp();
    }

    /// <summary>Whether a rewrite of the AOF was given up, and hasn't been finished since.</summary>
    public bool OwesRewrite => _state.Plan?.State.GivenUp?.Due.Contains(ChildWork.Rewrite) is true;

    public string Metrics => _record.Metrics(_limits);

    public GuardReport Report => _record.Report(_pod.Time.GetUtcNow()) with
    {
        IsSlowing = _state.Plan?.Slows is not null,
        FailedAttempts = _state.Plan?.State.GivenUp?.Attempts ?? 0,
        LacksDefragmentation = _state.Plan?.LacksDefragmentation ?? false,
        Failure = _state.Failure,
    };

    /// <summary>It changes when the pod grows. A server without a budget has no guard.</summary>
    private DeclaredMemory Declared => _files.Memory!;

    /// <summary>
    /// A Sentinel's commands wait behind its paused PUBLISH, so a long pause would look like a failure.
    /// </summary>
    private TimeSpan MaxWait => _files.State.Roster is { } roster
        ? TimeSpan.FromMilliseconds(roster.DownAfterMs / 3)
        : TimeSpan.MaxValue;

    /// <summary>False while the budget has room for the worst case. A defragmentation must still be ended.</summary>
    private bool IsNeeded => _limits.MaxMemory > Declared.SafeMaxMemory || Declared.IsLoweredTo(_limits.Limit)
        || _state.Plan is { IsBusy: true } || RequestedWait > TimeSpan.Zero;

    private TimeSpan RequestedWait =>
        _pod.Time.GetElapsedTime(_request.At) < s_requestLifetime ? _request.Wait : TimeSpan.Zero;

    public async Task RunAsync()
    {
        // The previous agent may have ended while it had suspended the server.
        if (_files.IsServerRunning)
            _pod.Processes.Signal(_files.State.Process!.Id, ProcessSignal.Continue);

        while (true)
        {
            var interval = s_retryInterval;
            try
            {
                interval = await StepAsync();
            }
            catch (RedisErrorException refusal) when (refusal.Code is "ERR" or "NOPERM" or "WRONGPASS")
            {
                NoteFailure($"the server answers {refusal.Error}");
            }
            catch (Exception exception) when (Supervisor.IsExpected(exception))
            {
                // The server starts, stops, is busy or hangs. The supervisor reports that.
            }

            await _pause.WaitAsync(interval);
        }
    }

    /// <summary>Takes the next step now.</summary>
    public void Wake() => _pause.End();

    /// <summary>Slows the writers of this master for a moment, because the guard of a replica needs that.</summary>
    public void SlowForReplica(TimeSpan wait)
    {
        // Another replica may need a longer wait.
        if (wait >= RequestedWait)
            _request = new(wait, _pod.Time.GetTimestamp());
        if (_state.Plan is not { IsBusy: true })
            Wake();
    }

    /// <returns>The time until the next step.</returns>
    private async Task<TimeSpan> StepAsync()
    {
        if (_files.State.Process != _state.Process)
        {
            _state = new(_files.State.Process);
            _reader.Forget();
        }

        if (_state.Process is not { } process || Measure(process) is not { } used || !IsNeeded)
            return s_routineInterval;

        var planner = new GuardPlanner(_limits);
        var hasChanged = Math.Abs(used - _state.Used) >= NoticeableBytes;
        var isCalm = _state is { Plan.IsBusy: false, Failure: null } && RequestedWait == TimeSpan.Zero;
        if (!isCalm || _reader.IsWaiting || hasChanged || planner.IsCloseToLimit(used))
        {
            var server = await ObserveAsync(process);
            var plan = planner.Next(_state.Plan?.State ?? new(), server);
            await ExecuteAsync(plan, server, process);
            _state = _state with { Failure = null };
            if (plan.IsBusy || _reader.IsWaiting)
                return GuardPlanner.BusyInterval;
        }

        return planner.IntervalAt(used, hasChanged) ?? s_routineInterval;
    }

    /// <returns>The memory in use; null if the server has ended, or if its memory can't be measured.</returns>
    private long? Measure(ServerProcess process)
    {
        var measured = _pod.Processes.MeasureMemory(process.Id, Declared.Limit);
        var used = measured?.Used;
        _limits = new(measured?.Limit ?? _limits.Limit, _files.MaxMemory);
        if (used is null && _files.IsServerRunning)
            NoteFailure("neither the server's control group nor its entry in /proc can be read");
        _record = _record.Sample(_pod.Time.GetUtcNow()) with { Used = used ?? 0 };
        return used;
    }

    private async Task<MemoryObservation> ObserveAsync(ServerProcess process)
    {
        var (info, settings) = await _reader.ReadAsync();
        var child = _pod.Processes.FindChild(process.Id);
        // The answer may have taken a while, so the memory is measured again.
        return new(Measure(process) ?? 0, info, settings)
        {
            Now = _pod.Time.GetElapsedTime(_startedAt),
            Child = child?.Id,
            ChildTitle = child?.Arguments.FirstOrDefault() ?? "",
            CanDefragment = _state.CanDefragment,
            RequestedWait = RequestedWait,
            MaxWait = Declared.Guard == GuardMode.WithoutPauses ? TimeSpan.Zero : MaxWait,
        };
    }

    private async Task ExecuteAsync(GuardPlan plan, MemoryObservation server, ServerProcess process)
    {
        // What stops the growth comes first, because an agent on a busy node gets little CPU.
        if (plan.StopsChild is { } child)
            _pod.Processes.Signal(child, ProcessSignal.EndChild);
        if (plan.SuspendsLoading)
            await SuspendAsync(process, server);
        var previousRequest = SlowWriters(plan, server);
        Record(plan, server);
        await previousRequest;

        // The loop must not wait for a busy server, so commands are left to a later step.
        if (_reader.IsWaiting)
            return;
        if (plan.Purges)
            await _server.SendAsync("MEMORY", "PURGE");
        if (plan.Defragments != Defragmentation.IsIn(server.Settings))
            await (plan.Defragments ? StartDefragmentationAsync(server) : EndDefragmentationAsync());
        // The server refuses this if one of its own rules has just started the work.
        if (plan.Repeats is { } work)
            await _server.SendManyAsync([RespCommand.Create(work == ChildWork.Rewrite ? "BGREWRITEAOF" : "BGSAVE")]);
    }

    /// <returns>An earlier request to the server that has ended, and that may have failed.</returns>
    private Task SlowWriters(GuardPlan plan, MemoryObservation server)
    {
        if (server.IsMaster)
            return _throttle.Continue(plan.Slows?.Wait);
        if (plan.Slows is { } slowdown)
            AskMaster(slowdown.Wait);
        return Task.CompletedTask;
    }

    private async Task SuspendAsync(ServerProcess process, MemoryObservation server)
    {
        _pod.Processes.Signal(process.Id, ProcessSignal.Stop);
        Log("slow-loading", "the allocator needs time to return the pages of deleted keys", server);
        await new Pause(_pod.Time).WaitAsync(GuardPlanner.LoadingBreak);
        _pod.Processes.Signal(process.Id, ProcessSignal.Continue);
    }

    private void AskMaster(TimeSpan wait)
    {
        if (!_asking.IsCompleted || _pod.Time.GetElapsedTime(_askedAt) < s_requestInterval)
            return;
        _askedAt = _pod.Time.GetTimestamp();
        _asking = _askMaster(wait);
    }

    private async Task StartDefragmentationAsync(MemoryObservation server)
    {
        try
        {
            await _server.SetAsync(Defragmentation.Settings);
            _record = _record with { Defragmentations = _record.Defragmentations + 1 };
            Log("defragment", "the memory is fragmented", server);
        }
        catch (RedisErrorException refusal) when (refusal.Error.Contains("'activedefrag'", StringComparison.Ordinal))
        {
            _state = _state with { CanDefragment = false };
            Log("skip-defragment", $"the server answers {refusal.Error}", server);
        }
    }

    private Task EndDefragmentationAsync()
    {
        var declared = ConfigText.Settings(_files.Access.Settings);
        return _server.SetAsync(Defragmentation.Settings.Keys.ToDictionary(
            name => name, name => declared.GetValueOrDefault(name) ?? KnownDirectives.DefaultOf(name, "")!));
    }

    /// <summary>Remembers the plan, and counts and logs what is new in it.</summary>
    private void Record(GuardPlan plan, MemoryObservation server)
    {
        if (_state.Plan?.Slows is not null)
        {
            var slowedFor = server.Now - _state.PlannedAt;
            _record = _record with { SlowedMs = _record.SlowedMs + (long)slowedFor.TotalMilliseconds };
        }

        if (plan.StopsChild is not null)
        {
            _record = _record with { SavesGivenUp = _record.SavesGivenUp + 1 };
            Log("give-up-save", "the copied pages would exceed the limit, so the save or sync starts again", server);
        }

        // Near the threshold, slowing begins and ends several times a second. One line for each save is enough.
        var isNewSlowdown = plan.Slows is not null && server.Now - _state.SlowedAt is not { TotalSeconds: < 10 };
        if (isNewSlowdown)
            Log("slow-writers", plan.Slows!.Reason, server);
        _state = _state with
        {
            Plan = plan,
            PlannedAt = server.Now,
            Used = server.Used,
            SlowedAt = plan.Slows is null ? _state.SlowedAt : server.Now,
        };
    }

    private void NoteFailure(string failure)
    {
        if (failure != _state.Failure)
            _pod.Log.Write("retry", $"the memory guard doesn't work: {failure}");
        _state = _state with { Failure = failure };
    }

    private void Log(string decision, string reason, MemoryObservation server) => _pod.Log.Write(
        decision, $"{reason} ({Amounts.Bytes(server.Used)} of {Amounts.Bytes(_limits.Limit)} are in use)");

    /// <summary>What the guard knows about one run of the server.</summary>
    private sealed record State(ServerProcess? Process)
    {
        /// <summary>The last plan; null until the server has answered.</summary>
        public GuardPlan? Plan { get; init; }

        public TimeSpan PlannedAt { get; init; }

        /// <summary>The memory that was in use at the last plan.</summary>
        public long Used { get; init; }

        /// <summary>When writers were last slowed; null if they never were.</summary>
        public TimeSpan? SlowedAt { get; init; }

        public bool CanDefragment { get; init; } = true;

        public string? Failure { get; init; }
    }

    /// <param name="Wait">The wait that a replica has asked for.</param>
    /// <param name="At">The timestamp of the request.</param>
    private sealed record Request(TimeSpan Wait, long At);
}
