using System.Net;
using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Events.Planning;
using RedisInfra.Agent.Placement;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Cluster;

/// <summary>
/// Supervises a member of a Redis Cluster. It holds the server back until <see cref="StartPlanner"/> allows the start.
/// While all is well, only the <see cref="LagWatcher"/> and the <see cref="SpreadCoordinator"/> query other members.
/// </summary>
internal sealed class ClusterMemberSupervisor : MemberSupervisor
{
    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromSeconds(1);

    /// <summary>
    /// A member with an empty volume waits longer, because only its peers can tell it its identity in the cluster.
    /// </summary>
    private static readonly TimeSpan s_answerTimeoutWithoutDisk = TimeSpan.FromSeconds(3);

    /// <summary>
    /// When the server has been unreachable for this time, the agent looks for another member that has the shard's
    /// data.
    /// </summary>
    private static readonly TimeSpan s_suspectedHang = TimeSpan.FromSeconds(5);

    private readonly ClusterFiles _clusterFiles;
    private readonly ClusterPeers _peers;
    private readonly ClusterExecutor _actions;
    private readonly RoleReporter _roles;
    private readonly ClusterRoleWatcher _roleWatcher;
    private readonly ClusterResponder _responder;
    private readonly Switchover _switchover;
    private readonly RetiringMember _retiring;
    private readonly NewMemberJoiner _joiner;
    private readonly CopyGuard _copy;
    private readonly ElectionGuard _elections;
    private readonly SlotMoveGuard _moves;
    private readonly FenceGuard _fence;
    private State _state;

    public ClusterMemberSupervisor(Pod pod, ServerPlanner planner) : base(pod, ServerKind.Cluster, planner)
    {
        // A failed liveness probe also runs the preStop hook, but only restarts the agent.
        pod.Files.Delete(pod.PathOf(PodLayout.Leaving));
        _state = new() { InheritedProcess = Files.State.HasLoaded ? Files.State.Process : null };
        _clusterFiles = Files.Cluster;
        _peers = new ClusterPeers(Files);
        _actions = new ClusterExecutor(pod, _clusterFiles, _peers);
        _roles = new RoleReporter(Files, Server);
        _roleWatcher = new ClusterRoleWatcher(Files, Server, _peers);
        _responder = new ClusterResponder(
            Files, Server, _roles, _roleWatcher, Eligibility, () => _state.StatusWithoutServer,
            switchOver: (replica, cause) => SwitchOverAsync(new(replica), cause), Wake);
        _switchover = new Switchover(Files, Server, _peers, _actions, Lag);
        _retiring = new RetiringMember(pod, Server);
        _joiner = new NewMemberJoiner(Files, Server, _peers);
        _copy = new CopyGuard(Files, Server, _peers);
        _moves = new SlotMoveGuard(Files, Server, Eligibility);
        _elections = new ElectionGuard(Files, Server, Eligibility, _moves, new(pod, _peers, Wake));
        _fence = new FenceGuard(Files, Server, new(pod, _peers, Wake));
    }

    public override AgentStatus Status
    {
        get
        {
            var status = base.Status;
            if (status.IsReady && _state.IsUndeclared is true)
                return status with { IsReady = false, Reason = "this pod isn't declared, and isn't in the cluster" };
            if (status.IsReady && (_fence.Reason ?? _joiner.Problem ?? _copy.Problem) is { } problem)
                return status with { IsReady = false, Reason = problem };
            return Eligibility.Review(status);
        }
    }

    public override Task MayStop => _switchover.MayStop;

    public override TimeSpan StopTimeout => AgentTimeouts.ClusterStop;

    protected override string? FenceReason => _fence.Reason;

    protected override bool IsImporting => _moves.Hold?.Arriving.Count > 0;

    public override async Task RunAsync() => await await Task.WhenAny(
        new ServiceIpWatcher(Pod, _clusterFiles).RunAsync(), base.RunAsync(),
        new SpreadCoordinator(Files, Server, _peers, _roles).RunAsync(isMaster: () => _state.LastPosition is not null));

    public override Task<AgentReply> AnswerAsync(AgentCall call) => call switch
    {
        AgentCall.HoldRoles hold => Task.FromResult(_roles.Hold(hold)),
        AgentCall.HoldForMove hold => ChangeAsync(() => _elections.HoldForMoveAsync(hold)),
        AgentCall.FindDrift => _moves.HideOwnChangesAsync(() => base.AnswerAsync(call)),
        AgentCall.SwitchOver request => SwitchOverAsync(request, PromotionCauses.Requested),
        AgentCall.Retire => ChangeAsync(_retiring.RetireAsync),
        _ => base.AnswerAsync(call),
    };

    protected override async Task<HealthReport> CheckHealthAsync() => await base.CheckHealthAsync() with
    {
        IsStopped = _state.StoppedAt is not null,
        IsStoppedWithoutData = _state.StatusWithoutServer.IsEmpty,
    };

    protected override async Task<EndPoint?> FindMasterAgentAsync()
    {
        var nodes = await Server.ReadNodesAsync();
        return nodes.Find(nodes.Self?.Master) is { } master
            ? _peers.EndPointOf(_clusterFiles.Names.HostOf(master), PodLayout.PeerPort)
            : null;
    }

    protected override Task<PeerMessage> AnswerPeerAsync(PeerMessage question) => _responder.AnswerAsync(question);

    protected override async Task<bool> IsSuccessorAsync(string replica, string replicationId) =>
        await _peers.QueryAsync(replica, s_answerTimeout) is { HasData: true, Nodes.Self.HasSlots: true } report
        && report.Previous.Id == replicationId;

    protected override Task GuardElectionAsync(InfoText? info) => _elections.StepAsync(info, _copy.HasWrongMaster);

    protected override Task AnnouncePromotionAsync() =>
        Task.WhenAll(base.AnnouncePromotionAsync(), new ClusterClientCloser(Pod, Server).AfterPromotionAsync());

    protected override async Task<TimeSpan> StepAsync()
    {
        NoticeNewStableIp();
        _state = _state with { Observed = null, HasQueriedPeers = false };

        TimeSpan interval;
        bool isBusy;
        try
        {
            interval = await base.StepAsync();
        }
        finally
        {
            // The member's role must also be supervised while Redis refuses a setting.
            isBusy = await SuperviseRoleAsync();
            _roles.Track(isCurrentCopy: Status.IsReady);
        }

        if (_state is { HasQueriedPeers: true, StoppedAt: { } stoppedAt })
            return BackOff(stoppedAt);
        return isBusy && interval > WaitingInterval ? WaitingInterval : interval;
    }

    protected override async Task<ServerDecision> ReviewAsync(ServerDecision decision, ServerObservation server)
    {
        _state = _state with { Observed = server };
        await base.ReviewAsync(decision, server);
        if (decision.Step == ServerStep.Start && _clusterFiles.ReadSavedData() is not SavedData.None)
            Files.Save(Files.State with { HasJoined = true });

        // Knowing that another member has the data permits discarding files or killing the server, so that knowledge is
        // only trusted while it is fresh.
        if (decision.Step != ServerStep.CheckFiles)
            OtherCopy = null;
        if (decision.Step is not (ServerStep.Prepare or ServerStep.Wait))
            return decision;

        PeerWithData = null;
        try
        {
            if (server is ServerObservation.Unreachable unreachable && unreachable.For > s_suspectedHang)
                await FindOtherCopyAsync();
            var isStopped = server is ServerObservation.Waiting or ServerObservation.Absent;
            if (isStopped && !Pod.IsLeaving)
                return await ReviewStartAsync(decision);
            return decision.Step == ServerStep.Prepare ? new(ServerStep.Wait, "the pod is about to stop") : decision;
        }
        catch (Exception exception) when (IsExpected(exception))
        {
            return new(ServerStep.Wait, exception.Message);
        }
    }

    private Task<AgentReply> SwitchOverAsync(AgentCall.SwitchOver request, string cause) =>
        ChangeAsync(() => _switchover.RequestAsync(request, cause));

    /// <summary>
    /// Requests a reload, so that the server announces the new IP of its Service. The other members may have new IPs
    /// too, so the search for them begins again.
    /// </summary>
    private void NoticeNewStableIp()
    {
        var ip = _clusterFiles.StableIp;
        var announcedIp = Files.State.LastSentSettings?.GetValueOrDefault("cluster-announce-ip");
        if (ip != _state.StableIp && ip != announcedIp)
        {
            Files.Save(Files.State with { AppliedAccessVersion = null });
            _state = _state with { RejoinedProcess = null };
        }

        _state = _state with { StableIp = ip };
    }

    private async Task FindOtherCopyAsync()
    {
        var known = _clusterFiles.ReadNodes();
        var answers = await _peers.QueryAsync(
            [.. known.ShardPeers.Select(_clusterFiles.Names.HostOf)], s_answerTimeout);
        OtherCopy = StartPlanner.CopyOf(known, answers);
    }

    /// <summary>
    /// Reviews a decision while no server runs: returns the decision if the server may start, and otherwise a decision
    /// to wait.
    /// </summary>
    private async Task<ServerDecision> ReviewStartAsync(ServerDecision decision)
    {
        var isDamaged = Damage is not null;
        var input = ObserveStoppedMember(isDamaged);
        var hosts = StartPlanner.Hosts(input);
        var timeout = _state.StatusWithoutServer.IsNew ? s_answerTimeoutWithoutDisk : s_answerTimeout;
        var answers = await _peers.QueryAsync(hosts, timeout);
        _state = _state with { HasQueriedPeers = hosts.Count > 0 };
        if (isDamaged)
        {
            OtherCopy = StartPlanner.CopyOf(input.KnownNodes, answers);
            PeerWithData = answers.FirstOrDefault(peer => peer.Value.HasData && peer.Value.MissingBytes <= BytesToCut)
                .Key;
        }

        var next = StartPlanner.Next(input, answers);
        await _actions.ExecuteAsync(next, isLogged: next.Step is not (NodeStep.Wait or NodeStep.Start));
        if (next.Step != NodeStep.Start && !isDamaged)
            return new(ServerStep.Wait, next.Step == NodeStep.Wait ? next.Reason : "it finds its place in the cluster");
        if (next.Step != NodeStep.Start || decision.Step != ServerStep.Prepare)
            return decision;

        Replacement.NoteSuccessor();
        _clusterFiles.ChooseBusPort(input.KnownNodes);
        _state = _state with { StatusWithoutServer = ClusterMemberStatus.Unknown, StoppedAt = null };
        return decision with { Reason = next.Reason };
    }

    private StartInput ObserveStoppedMember(bool isDamaged)
    {
        if (_state.StoppedAt is null)
            _actions.Reset();
        var stoppedAt = _state.StoppedAt ?? Pod.Time.GetTimestamp();
        _state = _state with { StoppedAt = stoppedAt };

        var known = _clusterFiles.ReadNodes();
        _copy.Reset(known);
        _elections.Reset();
        _fence.Reset();
        var saved = isDamaged ? new SavedData.Damaged() : _clusterFiles.ReadSavedData();
        var round = _state.Round;
        _state = _state with
        {
            StatusWithoutServer = new() { IsEmpty = saved.IsEmpty, IsNew = saved is SavedData.None && !known.IsMember },
            Round = round + 1,
        };
        return new(_clusterFiles.Names, known, saved, _clusterFiles.NodeTimeout, Pod.Time.GetElapsedTime(stoppedAt))
        {
            Round = round,
            LastPosition = _state.LastPosition,
            ReplicationId = _clusterFiles.ReplicationId,
            IsGivenUp = Replacement.IsGivenUp,
            Order = _actions.LastOrder,
        };
    }

    /// <returns>
    /// Whether a switchover is under way or the link was just lost, so that the next step must come soon.
    /// </returns>
    private async Task<bool> SuperviseRoleAsync()
    {
        switch (_state.Observed)
        {
            case ServerObservation.Answering { Info.IsLoading: false }:
                return await WatchRunningMemberAsync();
            case null or ServerObservation.Unreachable or ServerObservation.Refusing:
                return false;
            default:
                _switchover.Skip();
                return false;
        }
    }

    private async Task<bool> WatchRunningMemberAsync()
    {
        var replies = await Server.SendManyAsync(
        [
            RespCommand.Create("INFO", "replication", "persistence"), RespCommand.Create("PING"),
            RespCommand.Create("CLUSTER", "INFO"),
        ]);
        if (replies[0].IsError)
            return false;
        var info = InfoText.Parse(replies[2].IsError ? replies[0].Text : $"{replies[0].Text}\n{replies[2].Text}");
        _state = _state with { LastPosition = MasterPosition.From(info) };
        RejoinOnce();
        await _fence.StepAsync(info, MinReplicas);

        var hasDiskError = replies[1].ErrorCode == "MISCONF";
        var isSwitchingOver = await _switchover.StepAsync(info, hasDiskError, isRetired: await _retiring.ReviewAsync());
        if (!replies[2].IsError)
        {
            await _roleWatcher.StepAsync(info);
            await _joiner.StepAsync(info);
        }

        if (await IsUndeclaredAsync())
            return isSwitchingOver;
        if (info.Text("master_link_status") != "down")
        {
            Files.Save(Files.State with { HasJoined = true });
            _clusterFiles.SaveReplicationId(info.Text("master_replid"));
        }

        var hasJustLostLink = await _copy.StepAsync(info, _joiner.AwaitsRole);
        await _moves.StepAsync(info);
        return hasJustLostLink || isSwitchingOver;
    }

    /// <summary>
    /// Whether somebody has added this pod by hand. A member that is being removed isn't declared either, so the
    /// question ends as soon as the pod has been declared or in the cluster.
    /// </summary>
    private async Task<bool> IsUndeclaredAsync()
    {
        if (_state.IsUndeclared is false)
            return false;
        var isUndeclared = !_clusterFiles.IsDeclared && !(await Server.ReadNodesAsync()).IsMember;
        _state = _state with { IsUndeclared = isUndeclared };
        return isUndeclared;
    }

    /// <summary>Looks for the other members in the background, once for each server process and IP.</summary>
    private void RejoinOnce()
    {
        var process = Files.State.Process;
        if (process == _state.RejoinedProcess)
            return;
        _state = _state with { RejoinedProcess = process };
        _ = new ClusterLinks(Files, Server).RejoinAsync(_peers, hasJustStarted: process != _state.InheritedProcess);
    }

    /// <summary>Only the supervisor's loop writes this state.</summary>
    private sealed record State
    {
        /// <summary>
        /// The server process that had already loaded its data when this agent started; null if there was none.
        /// </summary>
        public ServerProcess? InheritedProcess { get; init; }

        /// <summary>The server for which the search for the other members was started.</summary>
        public ServerProcess? RejoinedProcess { get; init; }

        public string? StableIp { get; init; }

        /// <summary>The last result of <see cref="IsUndeclaredAsync"/>; null before the first.</summary>
        public bool? IsUndeclared { get; init; }

        /// <summary>
        /// The server's state in the current step; null if the step has failed before it observed the server.
        /// </summary>
        public ServerObservation? Observed { get; init; }

        /// <summary>Whether the current step has queried other members.</summary>
        public bool HasQueriedPeers { get; init; }

        /// <inheritdoc cref="StartInput.LastPosition"/>
        public MasterPosition? LastPosition { get; init; }

        /// <inheritdoc cref="StartInput.Round"/>
        public int Round { get; init; }

        /// <summary>The timestamp since which no server has run; null once a server may start.</summary>
        public long? StoppedAt { get; init; }

        /// <summary>What other agents are told while the server doesn't answer.</summary>
        public ClusterMemberStatus StatusWithoutServer { get; init; } = ClusterMemberStatus.Unknown;
    }
}
