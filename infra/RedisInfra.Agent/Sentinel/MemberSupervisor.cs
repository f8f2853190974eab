using System.Net;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Sentinel.Failover;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>Supervises a member of a Sentinel set, and does what <see cref="MemberPlanner"/> decides.</summary>
internal sealed class MemberSupervisor : ServerSupervisor
{
    private static readonly TimeSpan s_reportWithin = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan s_readyWithoutLink = TimeSpan.FromSeconds(5);

    /// <summary>The time for proxies and Sentinels to learn of a successor, so that clients find it.</summary>
    private static readonly TimeSpan s_switchWithin = TimeSpan.FromMilliseconds(400);
    private static readonly MemberDecision s_begin = MemberDecision.Hold("it looks for its master");

    private readonly TaskCompletionSource _mayStop = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TermFile _terms;
    private readonly Peers _peers;
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private MemberReport _running, _seen;
    private MemberDecision _decision = s_begin;
    private object? _told;
    private long _decided = Time.GetTimestamp(), _linked = Time.GetTimestamp();
    private bool _hasClientsOfMaster;

    public MemberSupervisor(Pod pod, ServerPlanner planner) : base(pod, planner)
    {
        // A failed liveness probe runs the same hook, but only restarts the agent. Joining again raises the priority.
        if (Pod.IsLeaving)
            pod.Save(pod.State with { HasJoined = false, Applied = null });
        File.Delete(Pod.PathOf(PodLayout.Leaving));
        _terms = new TermFile();
        _seen = _running = new(pod.Host, MemberPhase.Silent, _terms.History.Of(null));
        _peers = new Peers(pod, async message => message with { Member = await ReportAsync() }, Wake);
    }

    public override AgentStatus Status => base.Status is { IsReady: true } status ? status with
    {
        IsReady = Pod.State.HasJoined && Time.GetElapsedTime(_linked) < s_readyWithoutLink,
        Reason = _decision.Reason,
    }
    : base.Status;

    public override Task MayStop => _mayStop.Task;

    private static TimeProvider Time => TimeProvider.System;

    private int Port => Pod.Access.InternalPort(PodLayout.ServerPort);

    public override async Task RunAsync() => await await Task.WhenAny(_peers.ListenAsync(), base.RunAsync());

    public override Task<byte[]>? RespondAsync(string path, CancellationToken token) =>
        ProxyCheck.Parse(path) is { } check ? RespondAsync(check, token) : null;

    /// <summary>Answers from what the agent already knows, so it costs the server nothing.</summary>
    private async Task<byte[]> RespondAsync(ProxyCheck check, CancellationToken token)
    {
        var changed = _changed.Task;
        if (!check.IsUrgent(check.AnswerOf(_seen)))
            await changed.WaitAsync(ProxyCheck.Hold, token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var member = _seen;
        // Proxies keep the clients of a former master until they know its successor.
        return Probes.Response(
            (HttpStatusCode)(_hasClientsOfMaster ? ProxyCheck.No : check.AnswerOf(member)), "",
            $"{ProxyCheck.TermHeader}: {member.Term.Number}\r\n");
    }

    protected override async Task<TimeSpan> StepAsync()
    {
        var pause = WhileServing;
        try
        {
            pause = await base.StepAsync();
        }
        finally
        {
            // Also if Redis refuses a setting.
            pause = TimeSpan.FromTicks(Math.Min(pause.Ticks, (await TakeTurnAsync()).Ticks));
        }

        return pause;
    }

    protected override void StartsEmpty() => _terms.Delete();

    private async Task<TimeSpan> TakeTurnAsync()
    {
        var began = Time.GetTimestamp();
        _terms.Write();
        var self = await ReportAsync();
        if (self is { Phase: MemberPhase.Running } and ({ IsMaster: true } or { IsLinkUp: true }))
            _linked = Time.GetTimestamp();
        if (self is { Phase: MemberPhase.Stopped or MemberPhase.Loading }
            or { Phase: MemberPhase.Running, IsMaster: true, IsHandingOver: false })
        {
            _hasClientsOfMaster = false;
        }

        var news = NewsOf(self);
        if (!news.Equals(NewsOf(Interlocked.Exchange(ref _seen, self))))
            Interlocked.Exchange(ref _changed, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();

        var every = self.Phase != MemberPhase.Running ? WhileServing
            : _decision.Step == MemberStep.Stay && MemberPlanner.IsSettled(self, Peers.Members.Length, Port)
                ? Peers.WhileSettled : TimeSpan.Zero;
        if (self is { IsLeaving: true, Phase: MemberPhase.Stopped or MemberPhase.Loading })
            _mayStop.TrySetResult();
        if (news.Equals(_told) && !_peers.AreDue(every))
            return WhileServing;

        var set = await _peers.AskAsync(new(Pod.Host, "") { Member = self, HasNews = !news.Equals(_told) });
        (_told, Copy) = (news, MemberPlanner.CopyOf(self, set));
        if (MemberPlanner.IsAwaited(self, set))
            await Server.AcknowledgeAsync();
        var decision = self.Phase != MemberPhase.Running ? s_begin : MemberPlanner.Next(
            new MemberTurn(self, set, Port, _decision, Time.GetElapsedTime(_decided), Time.GetUtcNow()));
        if (decision != _decision)
        {
            (_decision, _decided) = (decision, Time.GetTimestamp());
            if (decision != s_begin)
                Log.Write($"{decision.Step}", decision.Reason);
        }

        await DoAsync(decision, self);
        if (_hasClientsOfMaster && self is { Phase: MemberPhase.Running, IsMaster: false, IsHandingOver: false })
            await CloseClientsAsync(s_switchWithin - Time.GetElapsedTime(began));
        // What has just begun is usually over soon.
        return decision.Step is MemberStep.Stay or MemberStep.Stop ? WhileServing
            : TimeSpan.FromMilliseconds(Math.Clamp(Time.GetElapsedTime(_decided).TotalMilliseconds / 2, 10, 1000));
    }

    private async Task DoAsync(MemberDecision decision, MemberReport self)
    {
        _hasClientsOfMaster |= self.IsMaster && decision.Step is MemberStep.HandOver or MemberStep.Detach;
        switch (decision.Step)
        {
            case MemberStep.Follow:
                await FollowNobodyAsync();
                await Server.SendAsync("REPLICAOF", decision.Other!, $"{Port}");
                break;
            case MemberStep.Join:
                await SetPriorityAsync(self.IsLeaving ? 0 : 100, hasJoined: true);
                break;
            case MemberStep.Decline:
                await SetPriorityAsync(0, self.HasJoined);
                break;
            case MemberStep.Detach:
                await FollowNobodyAsync();
                await SetPriorityAsync(0, hasJoined: false);
                break;
            case MemberStep.Promote:
                await Server.SendAsync("REPLICAOF", "NO", "ONE");
                var id = (await Server.InfoAsync("replication")).Text("master_replid");
                _terms.Add(decision.Term! with { ReplicationId = id });
                break;
            case MemberStep.NoteTerm:
                _terms.Add(decision.Term! with { ReplicationId = self.ReplicationId! });
                break;
            case MemberStep.HandOver:
                await Server.SendAsync(
                    "FAILOVER", "TO", decision.Other!, $"{Port}", "TIMEOUT",
                    $"{MemberPlanner.CatchUp.TotalMilliseconds}");
                break;
            case MemberStep.AbortHandover:
                await Server.SendAsync("FAILOVER", "ABORT");
                break;
            case MemberStep.Stop:
                _mayStop.TrySetResult();
                break;
        }

        _terms.Write();
    }

    private Task<RespValue> FollowNobodyAsync() =>
        Server.SendAsync(["REPLICAOF", .. ServerConfiguration.Nobody.Split(' ')]);

    private async Task SetPriorityAsync(int priority, bool hasJoined)
    {
        await Server.SetAsync([new("replica-priority", $"{priority}")]);
        if (hasJoined == Pod.State.HasJoined)
            return;
        Pod.Save(Pod.State with { HasJoined = hasJoined, Applied = null });
        await ReloadAsync();
    }

    /// <summary>As Sentinels do with a former master, so that clients look for the new one.</summary>
    private async Task CloseClientsAsync(TimeSpan after)
    {
        if (after > TimeSpan.Zero)
            await Task.Delay(after);
        _hasClientsOfMaster = false;
        foreach (var type in new[] { "normal", "pubsub" })
            await Server.SendAsync("CLIENT", "KILL", "TYPE", type);
    }

    private static object NewsOf(MemberReport self) =>
        (self.Phase, self.Term, self.Upstream, self.IsLinkUp, self.HasJoined, self.IsHandingOver, self.IsLeaving);

    /// <summary>Other agents call it at any time.</summary>
    private async Task<MemberReport> ReportAsync()
    {
        var phase = MemberPhase.Silent;
        MemberReport? now = null;
        try
        {
            now = await new ReportReader(Pod.Host, Server.SendManyAsync).MemberAsync().WaitAsync(s_reportWithin);
            phase = Pod.State is { HasLoaded: true, Conversion: Conversion.None } ? now.Phase : MemberPhase.Loading;
        }
        catch (RedisConnectionException failure) when (LocalServer.IsClosed(failure))
        {
            phase = Pod.State.HasLoaded && Processes.Runs(Pod.State.Process) ? phase : MemberPhase.Stopped;
        }
        catch (Exception exception) when (IsExpected(exception) || exception is TimeoutException)
        {
            // It is silent.
        }

        var state = Pod.State;
        if (phase == MemberPhase.Running)
            _running = now! with { Term = _terms.History.Of(state.IsFromLog ? null : now.ReplicationId) };
        return _running with
        {
            Phase = phase,
            PastTerms = _terms.History.Numbers(),
            IsFromLog = state.IsFromLog,
            HasJoined = state.HasJoined,
            IsLeaving = Pod.IsLeaving,
            IsCandidate = _decision.Step is MemberStep.Stand or MemberStep.Promote,
        };
    }
}
