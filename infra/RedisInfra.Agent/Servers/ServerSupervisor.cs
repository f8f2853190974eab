using System.Net;
using RedisInfra.Agent.Events.Planning;
using RedisInfra.Agent.Memory;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Memory;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Contract.Storage;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers;

/// <summary>Supervises a Redis server, and executes the decisions of <see cref="ServerPlanner"/>.</summary>
internal class ServerSupervisor : RedisSupervisor
{
    private static readonly TimeSpan s_masterTimeout = TimeSpan.FromSeconds(1);

    private readonly ServerPlanner _planner;
    private readonly HeadroomKeeper _headroom;
    private readonly FlushKeeper _flushes;
    private readonly MemoryGuard? _guard;
    private State _state;
    private InfoText? _latestInfo;

    public ServerSupervisor(Pod pod, ServerKind kind, ServerPlanner planner) : base(pod, kind)
    {
        _planner = planner;
        _headroom = new HeadroomKeeper(Files, Server);
        _flushes = new FlushKeeper(Files, Server);
        if (kind != ServerKind.TestPod && Files.Memory is { Guard: not GuardMode.Off })
            _guard = new MemoryGuard(Files, AskMasterToSlowWritersAsync);
        pod.Events.Recorded += added =>
        {
            if (added.Kind is EventKind.Failover or EventKind.Switchover)
                _ = AnnouncePromotionAsync();
        };

        // A server must not lose its clients only because its agent has restarted.
        var isServing = Files.State is { HasLoaded: true, Conversion: Conversion.None } && Files.IsServerRunning;
        _state = new(new ServerDecision(isServing ? ServerStep.Serve : ServerStep.Wait, "the agent has just started"));
    }

    public override AgentStatus Status => new(_state.Decision.IsReady, _state.Decision.Reason)
    {
        // The agent closes a gap by itself, so nobody must be told to repair it.
        Damage = _state.Check?.Result.Gap is null ? Damage : null,
        FailedToLoad = Files.State.FailedToLoad,
    };

    /// <summary>
    /// What a server needs in order to load this data; null unless the server has loaded all of the data.
    /// </summary>
    public DataNeeds? Needs =>
        _state.Decision.IsReady && _latestInfo is { IsLoading: false } info ? DataNeeds.From(info) : null;

    /// <summary>What is wrong with the data files; null if no damage is known.</summary>
    protected string? Damage => _state.Check?.Result.Damage;

    /// <summary>How many bytes a repair would remove from the end of the AOF.</summary>
    protected long BytesToCut => _state.Check?.Result.BytesToCut ?? 0;

    /// <summary>
    /// Another server that is known to have the data, so that this server's files aren't needed; null if no such server
    /// is known.
    /// </summary>
    protected string? OtherCopy { get; set; }

    /// <summary>
    /// While the files are damaged: another member of the shard that has any data, unless it is known to lack more than
    /// <see cref="BytesToCut"/>; null if there is none.
    /// </summary>
    protected string? PeerWithData { get; set; }

    /// <summary>The server's min-replicas-to-write, when the server last served; null before that.</summary>
    protected int? MinReplicas { get; private set; }

    public override async Task RunAsync()
    {
        Task[] guard = _guard is null ? [] : [Pod.RunInBackground(_guard.RunAsync)];
        Task[] loops = [.. guard, base.RunAsync(), Pod.RunInBackground(_flushes.RunAsync)];
        var closer = new StuckClientCloser(Pod, Server).RunAsync();

        // Only the closer may end without a failure.
        await await Task.WhenAny([.. loops, closer]);
        await await Task.WhenAny(loops);
    }

    public override async Task<AgentReply> AnswerAsync(AgentCall call)
    {
        var reply = call switch
        {
            AgentCall.SendFlushed send => _flushes.Send(send.Id),
            AgentCall.ForgetFlush forget => await _flushes.ForgetAsync(forget),
            AgentCall.ExpectFlush => await _flushes.ExpectAsync(),
            AgentCall.CheckHealth or AgentCall.Describe =>
                await base.AnswerAsync(call) with { Flushes = _flushes.Flushes },
            AgentCall.AbandonRestore => await _headroom.DeleteMarkerAsync(),
            _ => await base.AnswerAsync(call),
        };
        return reply.Server is { } report && _guard is { OwesRewrite: true }
            ? reply with { Server = report with { OwesRewrite = true } }
            : reply;
    }

    public override Task<string> GetMetricsAsync() => Task.FromResult(_guard?.Metrics ?? "");

    protected override async Task<HealthReport> CheckHealthAsync()
    {
        var report = await base.CheckHealthAsync() with { MemoryGuard = _guard?.Report, MinReplicas = MinReplicas };
        // A server whose writers are only slowed doesn't refuse writes.
        var waitsForItsTurn = report is { WriteError: HealthReport.NoAnswerToWrite, MemoryGuard.IsSlowing: true };
        return waitsForItsTurn ? report with { WriteError = null } : report;
    }

    /// <summary>Gives this master's writers only one turn within the time, because a replica lacks memory.</summary>
    protected void SlowWritersForReplica(TimeSpan wait) => _guard?.SlowForReplica(wait);

    /// <summary>Where the agent of this replica's master listens; null if that isn't known.</summary>
    protected virtual Task<EndPoint?> FindMasterAgentAsync() => Task.FromResult<EndPoint?>(null);

    protected override AgentReply Repair(bool discard)
    {
        if (CurrentCheck() is not { Damage: not null } check)
            return base.Repair(discard);
        if (discard)
            return FinishRepair($"discarded. The damaged files are in {Files.Data.SetAside()}");

        if (check.Truncation is not var (part, length))
        {
            return new(
                AgentOutcome.Refused,
                "these files can't be repaired, so nothing was changed. Restore a backup if you have one. "
                + AgentAdvice.DiscardDamagedFiles(Pod.Name));
        }

        // The peer would copy the repaired files, and lose the writes that only the peer still has.
        if (PeerWithData is { } peer)
        {
            return new(
                AgentOutcome.Refused,
                $"nothing was changed, because {peer} has data, too. It may take over within a minute. Otherwise, "
                + $"either its data or the damaged files have to go. {AgentAdvice.DiscardDamagedFiles(Pod.Name)}."
                + $" {AgentAdvice.CheckVolume(peer)}");
        }

        return FinishRepair($"repaired. The damaged files are in {Files.Data.TruncateAof(part, length)}");
    }

    protected override async Task<TimeSpan> StepAsync()
    {
        _guard?.Wake();
        var isSampleDue = Health.IsSampleDue;
        var askedAt = Pod.Time.GetTimestamp();
        var server = await Server.ObserveAsync(includesStats: isSampleDue);
        var info = _latestInfo = (server as ServerObservation.Answering)?.Info;
        if (info is not null)
        {
            _flushes.Offer(new(info, askedAt));
            if (isSampleDue)
                Health.AddSample(info);
            if (ServerPlanner.HasDisabledAof(Files.State, info))
                Files.Data.MarkEndOfAof();
            Files.Save(ServerPlanner.Seen(Files.State, info));
        }

        NoteRole(server);
        var planned = _planner.Next(server, Files.State, CurrentCheck(), Files.Data.List, OtherCopy);
        var decision = await ReviewAsync(planned, server);
        try
        {
            // The reload may open the server's ports, so it comes before the server counts as ready.
            if (server is ServerObservation.Answering)
                await ReloadAsync();
        }
        finally
        {
            if (decision != _state.Decision)
            {
                Pod.Log.Write($"{decision.Step}", decision.Reason);
                _state = _state with { Decision = decision, DecidedAt = Pod.Time.GetTimestamp() };
            }

            await ExecuteAsync(decision.Step, server);
        }

        if (decision.Step == ServerStep.Serve)
        {
            await SaveFenceAsync();
            await _headroom.AdjustAsync(info);
        }

        return decision.Step switch
        {
            ServerStep.Prepare or ServerStep.Open => TimeSpan.Zero,
            ServerStep.Serve or ServerStep.Snapshot => ServingInterval,
            _ when Damage is not null => ServingInterval,
            // Each of these steps lists the volume, and the kubelet of a busy node may need minutes.
            _ when server is ServerObservation.Absent => BackOff(_state.DecidedAt),
            _ => WaitingInterval,
        };
    }

    /// <summary>
    /// Lets the supervisor of a topology replace the planner's decision, for example to delay the server's start.
    /// </summary>
    protected virtual Task<ServerDecision> ReviewAsync(ServerDecision decision, ServerObservation server) =>
        Task.FromResult(decision);

    /// <summary>Makes the clients that remember this server as a replica look again.</summary>
    protected virtual Task AnnouncePromotionAsync() => Server.AskClientsToRefreshAsync();

    /// <summary>Called before a server starts without any data files.</summary>
    protected virtual void OnEmptyStart()
    {
    }

    /// <summary>The supervisors of topologies with replicas record the roles of a running server themselves.</summary>
    private void NoteRole(ServerObservation server)
    {
        var hasLoaded = server is ServerObservation.Answering { Info.IsLoading: false };
        if (server is ServerObservation.Waiting or ServerObservation.Absent)
            Pod.Events.NoteRole(RoleChange.Ended(Pod.IsLeaving));
        else if (Files.Kind == ServerKind.Server && hasLoaded)
            Pod.Events.NoteRole(RoleChange.ToMaster);
    }

    private async Task ExecuteAsync(ServerStep step, ServerObservation server)
    {
        switch (step)
        {
            case ServerStep.CheckFiles:
                CheckFiles();
                break;
            case ServerStep.CloseGap:
                CloseGap(_state.Check!);
                break;
            case ServerStep.SetAofAside:
                Files.Data.SetAofAside();
                break;
            case ServerStep.Discard:
                Repair(discard: true);
                break;
            case ServerStep.Prepare:
                Prepare(((ServerObservation.Waiting)server).Process);
                break;
            case ServerStep.Start:
                Pod.Processes.OpenGate()?.Dispose();
                break;
            case ServerStep.EnableAof:
                await Server.SetAsync("appendonly", "yes");
                break;
            case ServerStep.DisableAof:
                await Server.SetAsync("appendonly", "no");
                break;
            case ServerStep.Snapshot:
                await Server.SendAsync("BGSAVE");
                break;
            case ServerStep.DeleteAof:
                Files.Data.DeleteAof();
                break;
            case ServerStep.Open:
                Files.Data.MarkConversion(Conversion.None);
                Files.Save(Files.State with
                {
                    Conversion = Conversion.None,
                    AppliedAccessVersion = null,
                    DriftBaseline = null,
                });
                // Open the ports at once, because a replica would tell its master that it has no port.
                await ReloadAsync();
                break;
            case ServerStep.Kill:
                Pod.Processes.Kill(Files.State.Process!.Id);
                break;
        }
    }

    private async Task AskMasterToSlowWritersAsync(TimeSpan wait) =>
        await Requests.TryAsync(Pod.Time, s_masterTimeout, async deadline => await FindMasterAgentAsync() is { } master
            ? await Pod.QueryPeerAsync(master, new(Pod.Host) { WriterWait = wait }, deadline)
            : null);

    private void CheckFiles()
    {
        var fingerprint = Files.Data.Fingerprint;
        var result = Files.Data.Check(loadsTruncated: !IsDeclared("aof-load-truncated", "no"));
        _state = _state with { Check = new(result, fingerprint) };
    }

    /// <summary>If the volume has no room for this, the gap counts as any other damage.</summary>
    private void CloseGap(CheckedFiles check)
    {
        _state = _state with { Check = check with { Result = check.Result with { Gap = null } } };
        Files.Data.CloseGap(check.Result.Gap!.Value);
    }

    private AgentReply FinishRepair(string outcome)
    {
        _state = _state with { Check = null };
        Files.Save(Files.State with { Process = null });
        Pod.Log.Write("repair", outcome);
        return new(AgentOutcome.Done, outcome);
    }

    /// <summary>
    /// Saves a takeover's fence on the volume, because a fenced server must not accept writes after a restart.
    /// </summary>
    private async Task SaveFenceAsync()
    {
        var settings = await Server.GetSettingsAsync(WriteFence.ReplicasSetting, WriteFence.LagSetting);
        MinReplicas = WriteFence.ReplicasIn(settings);
        var fence = WriteFence.In(settings);
        if (_state.IsFenceSaved && fence == _state.Fence)
            return;
        Files.Data.WriteFenceFile(fence);
        _state = _state with { Fence = fence, IsFenceSaved = true };
    }

    /// <summary>Writes the configuration for a server that waits at the gate.</summary>
    private void Prepare(ServerProcess process)
    {
        MinReplicas = null;
        Files.Data.DeleteTemporaryFiles();
        var dataFiles = Files.Data.List();
        if (dataFiles is { HasAof: false, HasSnapshot: false })
            OnEmptyStart();
        var prepared = ServerPlanner.Prepared(Files.State, process, dataFiles, IsDeclared("appendonly", "yes"));
        if (Files.Kind == ServerKind.Cluster)
        {
            using var executable = Pod.Processes.OpenExecutable(process.Id);
            prepared = prepared with { KnowsBusProtection = BusProtection.IsKnownTo(executable) };
        }

        var configuration = Files.Configure(prepared);
        Files.Data.MarkConversion(configuration.State.Conversion);
        Files.WriteTlsFiles(configuration);
        var config = Files.Data.Config + configuration.Render();
        if (Files.Data.ReadFence() is { } fence)
        {
            Pod.Log.Write("fence", "a takeover has fenced this server, so it takes no writes");
            config += fence.Config;
        }

        Pod.Files.Write(Pod.PathOf(PodLayout.NodeConfig), config);
        Files.Save(configuration.State with { LastSentSettings = configuration.DesiredSettings });
        _state = _state with { Check = null };
    }

    /// <summary>
    /// The result of the last check of the files. Null if there was no check, or if somebody has changed the files
    /// since, for example to restore a backup.
    /// </summary>
    private FileIntegrity? CurrentCheck()
    {
        if (_state.Check is { } check && check.Fingerprint != Files.Data.Fingerprint)
            _state = _state with { Check = null };
        return _state.Check?.Result;
    }

    private bool IsDeclared(string directive, string value) =>
        Files.DeclaredValue(directive, "").Equals(value, StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// The state that may be lost when the agent restarts. <see cref="ServerState"/> has the state that must survive.
    /// </summary>
    private sealed record State(ServerDecision Decision)
    {
        /// <summary>The timestamp since which the decision is the same.</summary>
        public long DecidedAt { get; init; }

        public CheckedFiles? Check { get; init; }

        /// <summary>Whether the volume is known to have <see cref="Fence"/>.</summary>
        public bool IsFenceSaved { get; init; }

        public WriteFence? Fence { get; init; }
    }

    private sealed record CheckedFiles(FileIntegrity Result, string Fingerprint);
}
