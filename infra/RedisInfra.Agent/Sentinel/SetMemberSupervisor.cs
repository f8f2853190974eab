using System.Net;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Sentinel.Planning;
using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Sentinel;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Sentinel;

/// <summary>Supervises a member of a Sentinel set, and executes the decisions of <see cref="MemberPlanner"/>.</summary>
internal sealed class SetMemberSupervisor : MemberSupervisor
{
    private static readonly TimeSpan s_readyWithoutLink = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_minPollInterval = TimeSpan.FromMilliseconds(10);

    /// <summary>In this time, the proxies begin to hold new connections back, and short connections finish.</summary>
    private static readonly TimeSpan s_proxyNotice = TimeSpan.FromMilliseconds(100);

    private static readonly MemberDecision s_undecided = MemberDecision.Hold("it looks for its master");

    private readonly TaskCompletionSource _mayStop = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TermFile _terms;
    private readonly MemberReporter _reporter;
    private readonly ProxyResponder _proxies;
    private readonly SetPeers _peers;
    private readonly MemberFence _fence;
    private readonly PriorityGuard _priority;
    private readonly ClientLockout _lockout;
    private readonly LostWriteWatcher _writes;
    private State _state;

    public SetMemberSupervisor(Pod pod, ServerPlanner planner) : base(pod, ServerKind.Member, planner)
    {
        // A failed liveness probe also runs the preStop hook, but only restarts the agent. The member then joins
        // again, which restores its priority.
        if (pod.IsLeaving)
            Files.Save(Files.State with { HasJoined = false, AppliedAccessVersion = null });
        pod.Files.Delete(pod.PathOf(PodLayout.Leaving));

        _state = new(s_undecided, DecidedAt: pod.Time.GetTimestamp());
        _terms = new TermFile(pod);
        _reporter = new MemberReporter(Files, Server, _terms, Lag);
        _proxies = new ProxyResponder(pod.Time, _reporter.LastRunning);
        _fence = new MemberFence(Files, Server);
        _priority = new PriorityGuard(Files, Server, Eligibility);
        _lockout = new ClientLockout(Files, Server);
        _writes = new LostWriteWatcher(pod);
        _peers = new SetPeers(Files, async () => new(pod.Host) { Member = await ReportAsync() }, Wake);
    }

    public override AgentStatus Status
    {
        get
        {
            var status = base.Status;
            if (!status.IsReady)
                return status;
            if (IsFenced)
                return status with { IsReady = false, Reason = "it is fenced, and refuses writes" };
            var isLinked = _state.LinkedAt is { } linkedAt && Pod.Time.GetElapsedTime(linkedAt) < s_readyWithoutLink;
            var isCopy = Files.State.HasJoined && isLinked;
            return Eligibility.Review(status with { IsReady = isCopy, Reason = _state.Decision.Reason });
        }
    }

    public override Task MayStop => _mayStop.Task;

    protected override string? FenceReason => _fence.Reason;

    /// <summary>The server may have the fence of the previous agent, for which this agent has no reason yet.</summary>
    private bool IsFenced => _fence.Reason is not null || MinReplicas == WriteFence.CutOff;

    private int Port => Files.Access.InternalPort(PodLayout.ServerPort);

    public override Task<HttpReply>? RespondAsync(string path, CancellationToken cancellationToken) =>
        ProxyRequest.Parse(path) is { } check
            ? _proxies.RespondAsync(check, cancellationToken)
            : base.RespondAsync(path, cancellationToken);

    public override Task<AgentReply> AnswerAsync(AgentCall call) => call switch
    {
        AgentCall.IgnoreLost lost => ChangeAsync(() => IgnoreLostAsync(lost.Hosts)),
        AgentCall.SwitchOver switchover => ChangeAsync(() => SwitchOverAsync(switchover.Replica)),
        _ => base.AnswerAsync(call),
    };

    protected override async Task<HealthReport> CheckHealthAsync() =>
        await base.CheckHealthAsync() with { MissingQuorum = _state.MissingQuorum };

    protected override Task<PeerMessage> AnswerPeerAsync(PeerMessage question) => _peers.AnswerAsync(question);

    protected override Task GuardElectionAsync(InfoText? info) => _priority.StepAsync(info);

    protected override async Task<bool> IsSuccessorAsync(string replica, string replicationId) =>
        await _peers.QueryMemberAsync(replica) is { Phase: MemberPhase.Running, IsMaster: true } report
        && report.Contents == Contents.Keys && report.PreviousId == replicationId;

    protected override async Task<ServerDecision> ReviewAsync(ServerDecision decision, ServerObservation server)
    {
        await base.ReviewAsync(decision, server);
        var isHeldBack = decision.Step == ServerStep.Prepare && Replacement.IsGivenUp;
        return isHeldBack ? new(ServerStep.Wait, ReplacedMasterGuard.GivenUp) : decision;
    }

    protected override async Task<EndPoint?> FindMasterAgentAsync()
    {
        var master = (await Server.InfoAsync("replication")).Text("master_host");

        // On a congested link, the master may have missed the short timeout of the last query.
        return _peers.FindLastAddress(master) is { } address ? new IPEndPoint(address, PodLayout.PeerPort) : null;
    }

    protected override async Task<TimeSpan> StepAsync()
    {
        TimeSpan serverInterval, roleInterval;
        try
        {
            serverInterval = await base.StepAsync();
        }
        finally
        {
            // The member's role must also be supervised while Redis refuses a setting.
            roleInterval = await SuperviseRoleAsync();
        }

        return serverInterval < roleInterval ? serverInterval : roleInterval;
    }

    protected override void OnEmptyStart() => _terms.Delete();

    /// <returns>The time until the next step.</returns>
    private async Task<TimeSpan> SuperviseRoleAsync()
    {
        var startedAt = Pod.Time.GetTimestamp();
        _terms.TrySave();
        var self = await ReportAsync();
        Record(self);

        var news = MemberNews.From(self);
        var hasNews = news != _state.Announced;
        var queryInterval = QueryIntervalFor(self);
        if (queryInterval == SetPeers.SettledInterval)
            _fence.NoteSettled(self);
        if (!hasNews && !_peers.IsQueryDue(queryInterval))
            return ServingInterval;

        var askedAt = Pod.Time.GetUtcNow();
        var set = await ObserveAsync(self, hasNews);
        _priority.Hear(self, set, askedAt);
        if (set.Master is not null)
            Replacement.NoteSuccessor();
        OtherCopy = MemberPlanner.CopyOf(self, set);
        PeerWithData = MemberPlanner.PeerWithData(self, set, BytesToCut);
        _state = _state with
        {
            Announced = news,
            MissingQuorum = MemberPlanner.CannotElect(self, set) ? set.DescribeUnreachable() : null,
        };
        WatchPromotion(self, set);

        // After a failed switchover, the fence closes before the lockout ends, so that no write slips in.
        await _fence.UpdateAsync(self, set, startedAt, MinReplicas, _state.HasFailedToSwitchOver);
        if (MemberPlanner.IsAwaited(self, set))
            await Server.AcknowledgeAsync();
        if (_lockout.IsActive && MemberPlanner.MayAdmitClients(self, set, _lockout.Age))
        {
            await _lockout.EndAsync();
            _proxies.Publish(self);
        }

        var decision = Decide(self, set, startedAt);
        await ExecuteAsync(decision, self);

        if (decision.Step is MemberStep.Stay or MemberStep.Stop && !_lockout.IsActive)
            return ServingInterval;

        // Poll quickly right after a new decision, because most waits are short.
        return Durations.Clamp(Pod.Time.GetElapsedTime(_state.DecidedAt) / 2, s_minPollInterval, ServingInterval);
    }

    /// <summary>Queries the peers, and saves what their answers change in the roster.</summary>
    private async Task<SentinelObservation> ObserveAsync(MemberReport self, bool hasNews)
    {
        var set = await _peers.QueryAsync(new(Pod.Host) { Member = self, HasNews = hasNews });
        var roster = (Files.State.Roster ?? set.Roster).After(set);
        Files.Save(Files.State with { Roster = roster });
        return set with { Roster = roster };
    }

    /// <summary>The query takes the news of the peers away from the loop, so the loop must query them again.</summary>
    private Task<SentinelObservation> ObserveForCallAsync(MemberReport self)
    {
        _state = _state with { Announced = null };
        Wake();
        return ObserveAsync(self, hasNews: false);
    }

    private async Task<AgentReply> IgnoreLostAsync(IReadOnlyList<string> hosts)
    {
        var set = await ObserveForCallAsync(await ReportAsync());
        if (hosts.Except(set.DeclaredHosts).FirstOrDefault() is { } unknown)
            return new(AgentOutcome.Refused, $"{unknown} is no member or Sentinel of this set");
        if (hosts.FirstOrDefault(set.Reaches) is { } alive)
            return new(AgentOutcome.Refused, $"{alive} isn't lost: it still answers {Pod.Name}");

        Files.Save(Files.State with { Roster = set.Roster.WithLost(hosts, Pod.Time.GetUtcNow()) });
        Pod.Log.Write("ignore-lost", $"a person has confirmed that these pods are off: {string.Join(", ", hosts)}");
        return AgentReply.Done;
    }

    private async Task<AgentReply> SwitchOverAsync(string? replica)
    {
        var startedAt = Pod.Time.GetTimestamp();
        var self = await ReportAsync();
        var set = await ObserveForCallAsync(self);
        var decision = MemberPlanner.PlanRequestedSwitchover(InputOf(self, set, startedAt), replica);
        if (decision.Step == MemberStep.Wait)
            return new(AgentOutcome.Refused, decision.Reason);

        Pod.Log.Write($"{decision.Step}", decision.Reason);
        await ExecuteAsync(decision, self);
        return new(AgentOutcome.Done, decision.Reason);
    }

    /// <summary>Updates the state that depends only on this member's own report.</summary>
    private void Record(MemberReport self)
    {
        var isRunning = self.Phase == MemberPhase.Running;
        var isDown = self.Phase is MemberPhase.Stopped or MemberPhase.Loading;
        var isSteadyMaster = isRunning && self is { IsMaster: true, IsSwitchingOver: false };
        if (isRunning && (self.IsMaster || self.IsLinkUp))
            _state = _state with { LinkedAt = Pod.Time.GetTimestamp() };
        if (isRunning && self.IsMaster)
            _writes.NoteMaster(new(self.ReplicationId!, self.Offset, self.Changes));
        if (self.IsLinkStale)
            _state = _state with { LinkedAt = null };
        if (isSteadyMaster && _state.Successor is { } successor)
        {
            Pod.Log.Write(EventNames.FailedSwitchover, $"{successor} wasn't promoted, so this member stays the master");
            _state = _state with { HasFailedToSwitchOver = self.IsLeaving };
        }

        if (isDown || (isRunning && !self.IsSwitchingOver))
            _state = _state with { Successor = null };
        _proxies.Publish(_lockout.IsActive ? self with { IsSwitchingOver = true } : self);
        if (isDown && self.IsLeaving)
            _mayStop.TrySetResult();
    }

    private void WatchPromotion(MemberReport self, SentinelObservation set)
    {
        if (self.Phase != MemberPhase.Running)
            return;
        if (SetPromotion.Explain(Pod.Events.Role, self, set, _state.LastSeen) is { } change)
            Pod.Events.NoteRole(change);
        _state = _state with { LastSeen = set };
        if (self.IsLinkUp && set.Master is { } master)
            _writes.NoteSuccessor(master.Host, master.PreviousId, master.PreviousOffset);
    }

    private TimeSpan QueryIntervalFor(MemberReport self)
    {
        if (self.Phase != MemberPhase.Running)
            return ServingInterval;
        var isSettled = _state.Decision.Step == MemberStep.Stay && !IsFenced && !_lockout.IsActive
            && !Eligibility.NeedsTestimony && Eligibility.Awaited is null
            && MemberPlanner.IsSettled(self, _peers.DeclaredMembers, Port);
        return isSettled ? SetPeers.SettledInterval : TimeSpan.Zero;
    }

    private MemberDecision Decide(MemberReport self, SentinelObservation set, long observedAt)
    {
        var isRunning = self.Phase == MemberPhase.Running;
        var decision = isRunning ? MemberPlanner.Next(InputOf(self, set, observedAt)) : s_undecided;
        if (decision == _state.Decision)
            return decision;
        _state = _state with { Decision = decision, DecidedAt = Pod.Time.GetTimestamp() };
        if (decision != s_undecided)
            Pod.Log.Write($"{decision.Step}", decision.Reason);
        return decision;
    }

    private MemberInput InputOf(MemberReport self, SentinelObservation set, long observedAt) => new(
        self, set, Port, _state.Decision, Pod.Time.GetElapsedTime(_state.DecidedAt, observedAt), Pod.Time.GetUtcNow())
    {
        QueryTime = Pod.Time.GetElapsedTime(observedAt),
    };

    private async Task ExecuteAsync(MemberDecision decision, MemberReport self)
    {
        switch (decision.Step)
        {
            case MemberStep.Follow:
                // Redis ignores REPLICAOF with its current master, and would keep a connection attempt that hangs.
                await FollowNobodyAsync();
                await Server.SendAsync("REPLICAOF", decision.Other!, $"{Port}");
                break;
            case MemberStep.Join:
                await SetPriorityAsync(isPromotable: true, hasJoined: true);
                break;
            case MemberStep.Decline:
                await SetPriorityAsync(isPromotable: false, self.HasJoined);
                break;
            case MemberStep.Detach:
                if (self.IsMaster)
                    await _lockout.BeginAsync();
                await FollowNobodyAsync();
                await SetPriorityAsync(isPromotable: false, hasJoined: false);
                break;
            case MemberStep.Promote:
                await Server.SendAsync("REPLICAOF", "NO", "ONE");
                var replicationId = (await Server.InfoAsync("replication")).Text("master_replid");
                _terms.Add(decision.Term! with { ReplicationId = replicationId });
                break;
            case MemberStep.RecordTerm:
                _terms.Add(decision.Term! with { ReplicationId = self.ReplicationId! });
                break;
            case MemberStep.SwitchOver:
                _proxies.Publish(self with { IsSwitchingOver = true });
                await Task.Delay(s_proxyNotice, Pod.Time);
                await _lockout.BeginAsync();
                var timeoutMs = $"{MemberPlanner.CatchUpTimeout.TotalMilliseconds}";
                await Server.SendAsync("FAILOVER", "TO", decision.Other!, $"{Port}", "TIMEOUT", timeoutMs);
                _state = _state with { Successor = decision.Other };
                break;
            case MemberStep.AbortSwitchover:
                await Server.SendAsync("FAILOVER", "ABORT");
                break;
            case MemberStep.Stop:
                _mayStop.TrySetResult();
                break;
        }

        _terms.TrySave();
    }

    private Task<RespValue> FollowNobodyAsync() =>
        Server.SendAsync(["REPLICAOF", NoMaster.Host, NoMaster.Port]);

    /// <param name="isPromotable">Whether Sentinels may promote the member, unless it is barred.</param>
    /// <param name="hasJoined">
    /// Whether the member has joined the set. Only then does its ACL let Sentinels change its role.
    /// </param>
    private async Task SetPriorityAsync(bool isPromotable, bool hasJoined)
    {
        await _priority.SetAsync(isPromotable);
        if (hasJoined == Files.State.HasJoined)
            return;
        Files.Save(Files.State with { HasJoined = hasJoined, AppliedAccessVersion = null });
        await ReloadAsync();
    }

    private async Task<MemberReport> ReportAsync()
    {
        var report = await _reporter.ReportAsync();
        return report with
        {
            IsCandidate = _state.Decision.Step is MemberStep.Campaign or MemberStep.Promote,
            IsBarred = Eligibility.IsBarred,
            MissingBytes = Eligibility.MissingBytes,
            IsGivenUp = Replacement.IsGivenUp,
        };
    }

    /// <summary>Only the supervisor's loop, and calls that hold its lock, write this state.</summary>
    /// <param name="Decision">The latest decision.</param>
    /// <param name="DecidedAt">The timestamp since which the decision has been the same.</param>
    private sealed record State(MemberDecision Decision, long DecidedAt)
    {
        /// <summary>
        /// The timestamp at which the member last was a master, or had a link to its master. Null if this agent hasn't
        /// seen that, or if the link has become stale since.
        /// </summary>
        public long? LinkedAt { get; init; }

        /// <summary>What the peers answered when this agent last saw its server running.</summary>
        public SentinelObservation? LastSeen { get; init; }

        /// <summary>What the peers were last told; null before the first query.</summary>
        public MemberNews? Announced { get; init; }

        /// <inheritdoc cref="HealthReport.MissingQuorum"/>
        public string? MissingQuorum { get; init; }

        /// <summary>The replica to which this agent is switching over; null if no switchover is under way.</summary>
        public string? Successor { get; init; }

        /// <summary>Whether a switchover has failed since the pod began to stop.</summary>
        public bool HasFailedToSwitchOver { get; init; }
    }
}
