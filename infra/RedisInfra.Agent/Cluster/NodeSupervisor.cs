using RedisInfra.Admin.Resp;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Cluster.Members;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>Supervises a member of a Redis Cluster. While all is well, it asks no other member.</summary>
internal sealed class NodeSupervisor : ServerSupervisor
{
    private const int MaxQuestionBytes = 16 * 1024;

    private static readonly TimeSpan s_answerWithin = TimeSpan.FromSeconds(1), s_recallWithin = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_readyWithoutLink = TimeSpan.FromSeconds(5);

    private readonly NodeFiles _files;
    private readonly NodePeers _peers;
    private readonly NodeActions _actions;
    private readonly NodeHandover _handover;

    /// <summary>The server that ran before this agent; null if there was none.</summary>
    private readonly ServerProcess? _inherited;

    private ServerProcess? _rejoined;
    private ServerObservation? _observed;
    private MasterMark? _mark;

    /// <summary>What other agents are told while no server runs.</summary>
    private NodeMessage _stopped = new();

    private string? _ticket = NewTicket(), _stableIp, _holder;
    private long? _ended, _unlinked;
    private int _round;
    private bool _isLinked, _hasAsked;

    public NodeSupervisor(Pod pod, ServerPlanner planner) : base(pod, planner)
    {
        // A liveness probe that restarts only the agent leaves it, too.
        File.Delete(Pod.PathOf(PodLayout.Leaving));
        (_files, _peers) = (new(pod), new(pod));
        _actions = new(_files, _peers);
        _handover = new(pod, Server, _peers, _actions);
        (_inherited, _isLinked) = (pod.State.HasLoaded ? pod.State.Process : null, pod.State.HasJoined);
    }

    public override AgentStatus Status => base.Status is { IsReady: true } status && !_isLinked
        ? status with { IsReady = false, Reason = "it has no link to its master" } : base.Status;

    public override Task MayStop => _handover.MayStop;

    public override TimeSpan StopWithin => HandoverPlanner.StopWithin;

    private static TimeProvider Time => TimeProvider.System;

    public override async Task RunAsync() => await await Task.WhenAny(
        new LineServer(MaxQuestionBytes, "\n"u8.ToArray(), AnswerAsync).ListenAsync(Pod.Address, PodLayout.PeerPort),
        base.RunAsync());

    /// <summary>A replica would copy the repaired files, and lose what only it has.</summary>
    protected override AgentReply Repair(bool discard) => discard || _holder is null ? base.Repair(discard) : new(
        AgentOutcome.Refused,
        $"nothing was changed, because {_holder} has data, too. It may take over within a minute. Otherwise, either "
        + $"its data or the damaged files have to go. {DestructiveAdvice.DiscardDamagedFiles(Pod.Name)}. "
        + DestructiveAdvice.DeleteVolume(_holder, Evidence.None));

    protected override async Task<TimeSpan> StepAsync()
    {
        var ip = _files.StableIp;
        if (ip != _stableIp && ip != Pod.State.Given?.GetValueOrDefault("cluster-announce-ip"))
            Pod.Save(Pod.State with { Applied = null });
        (_stableIp, _observed, _hasAsked) = (ip, null, false);

        var pause = WhileServing;
        try
        {
            pause = await base.StepAsync();
        }
        finally
        {
            // Also if Redis refuses a setting.
            if (_observed is ServerObservation.Answering { Persistence: var info } && info.Number("loading") == 0)
                pause = await WatchAsync() && pause > WhileWaiting ? WhileWaiting : pause;
            else if (_observed is not (null or ServerObservation.Silent or ServerObservation.Refusing))
                _handover.Skip();
        }

        return _hasAsked && _ended is { } ended ? BackOff(ended) : pause;
    }

    protected override async Task<ServerDecision> ReviewAsync(ServerDecision decision, ServerObservation server)
    {
        _observed = server;
        if (decision.Step == ServerStep.Start && _files.ReadSaved() is not SavedData.None)
            Pod.Save(Pod.State with { HasJoined = true });
        if (decision.Step is not (ServerStep.Prepare or ServerStep.Wait))
        {
            Copy = decision.Step == ServerStep.CheckFiles ? Copy : null;
            return decision;
        }

        (Copy, _holder) = (null, null);
        try
        {
            if (server is ServerObservation.Silent { For: var time } && time > s_readyWithoutLink)
                await FindCopyAsync();
            return server is ServerObservation.Waiting or ServerObservation.Absent && !Pod.IsLeaving
                ? await BeforeStartAsync(decision)
                : decision.Step == ServerStep.Prepare ? new(ServerStep.Wait, "the pod is about to stop") : decision;
        }
        catch (Exception exception) when (IsExpected(exception))
        {
            return new(ServerStep.Wait, exception.Message);
        }
    }

    private static string NewTicket() => $"{Guid.NewGuid():N}";

    private async Task FindCopyAsync()
    {
        var known = NodeFiles.ReadNodes();
        var answers = await _peers.AskAsync([.. known.Mates.Select(_files.Names.Of)], s_answerWithin);
        Copy = StartPlanner.CopyOf(known, answers);
    }

    private async Task<ServerDecision> BeforeStartAsync(ServerDecision decision)
    {
        if (_ended is null)
            _actions.Forget();
        (_ended, _isLinked, _unlinked) = (_ended ?? Time.GetTimestamp(), false, null);
        var (known, isDamaged) = (NodeFiles.ReadNodes(), base.Status.Damage is not null);
        var saved = isDamaged ? new SavedData.Damaged() : _files.ReadSaved();
        _stopped = new() { IsEmpty = saved.IsEmpty, IsNew = saved is SavedData.None && !known.IsMember };
        var turn = new StartTurn(_files.Names, known, saved, _files.NodeTimeout, Time.GetElapsedTime(_ended.Value))
        {
            Round = _round++,
            Mark = _mark,
            ReplicationId = _files.ReplicationId,
            Order = _actions.Order,
        };
        var hosts = StartPlanner.Hosts(turn);
        var answers = await _peers.AskAsync(hosts, _stopped.IsNew ? s_recallWithin : s_answerWithin);
        _hasAsked = hosts.Count > 0;
        if (isDamaged)
        {
            Copy = StartPlanner.CopyOf(known, answers);
            _holder = answers.FirstOrDefault(one => one.Value.HasData).Key;
        }

        var next = StartPlanner.Next(turn, answers);
        await _actions.DoAsync(next, isLogged: next.Step is not (NodeStep.Wait or NodeStep.Start));
        if (next.Step != NodeStep.Start)
        {
            return isDamaged ? decision
                : new(ServerStep.Wait, next.Step == NodeStep.Wait ? next.Reason : "it finds its place in the cluster");
        }

        if (decision.Step != ServerStep.Prepare)
            return decision;
        NodeFiles.ChooseBusPort(known);
        (_stopped, _ended) = (new(), null);
        return decision with { Reason = next.Reason };
    }

    /// <returns>Whether a handover is under way.</returns>
    private async Task<bool> WatchAsync()
    {
        var replies = await Server.SendManyAsync(
            [RespCommand.Of("INFO", "replication", "persistence"), RespCommand.Of("PING")]);
        if (replies[0].IsError)
            return false;
        var info = InfoText.Parse(replies[0].Text);
        _mark = MasterMark.Of(info);
        if (_rejoined != Pod.State.Process)
        {
            _rejoined = Pod.State.Process;
            _ = new NodeLinks(Pod, Server).RejoinAsync(_peers, isNew: _rejoined != _inherited);
        }

        var isBusy = await _handover.StepAsync(info, hasDiskError: replies[1].ErrorCode == "MISCONF");
        var hasLink = info.Text("master_link_status") != "down";
        Pod.Save(Pod.State with { HasJoined = Pod.State.HasJoined || hasLink });
        if (hasLink)
        {
            _files.NoteReplicationId(info.Text("master_replid"));
            (_isLinked, _unlinked) = (true, null);
            return isBusy;
        }

        // The repair of a cluster that has failed waits for ready pods. But an empty replica mustn't count as a copy.
        _unlinked ??= Time.GetTimestamp();
        _isLinked = (_isLinked && Time.GetElapsedTime(_unlinked.Value) < s_readyWithoutLink) || (Pod.State.HasJoined
            && InfoText.Parse((await Server.SendAsync("CLUSTER", "INFO")).Text).Text("cluster_state") == "fail");
        if (RejoinPlanner.MovedMaster(await new NodeLinks(Pod, Server).NodesAsync(), info) is { } master)
        {
            Log.Write("follow", "its master has another address");
            await Server.SendAsync("CLUSTER", "REPLICATE", master);
        }

        return isBusy || Time.GetElapsedTime(_unlinked.Value) < WhileServing;
    }

    /// <summary>Other agents call it at any time.</summary>
    private async Task<byte[]> AnswerAsync(ReadOnlyMemory<byte> line, CancellationToken token)
    {
        try
        {
            var password = Pod.Access.AdminPassword;
            if (NodeMessage.Read(line.Span, password) is not { } question)
                return [];
            if (question is { Order: { } order, Ticket: { } ticket } && ticket == _ticket)
            {
                _ticket = NewTicket();
                Log.Write($"{order}", "the agent of its master asks for it");
                await Server.SendAsync(NodeMessage.CommandFor(order));
                _ = _handover.OpenAgainAsync(question.Migrating ?? []);
                Wake();
            }

            var report = await ReportAsync();
            return (report with { Nonce = question.Nonce, Host = Pod.Host, Ticket = _ticket }).Write(password);
        }
        catch (Exception exception) when (IsExpected(exception))
        {
            return [];
        }
    }

    private async Task<NodeMessage> ReportAsync()
    {
        try
        {
            var report = await NodeMessage.OfServerAsync(Server.SendManyAsync).WaitAsync(s_answerWithin * 0.8);
            return report with { Declines = report.Declines || Pod.IsLeaving };
        }
        catch (Exception exception) when (IsExpected(exception) || exception is TimeoutException)
        {
            return _stopped;
        }
    }
}
