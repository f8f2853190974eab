using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers;

/// <summary>What the supervisors of all servers that replicate have in common.</summary>
internal abstract class MemberSupervisor : ServerSupervisor
{
    protected MemberSupervisor(Pod pod, ServerKind kind, ServerPlanner planner) : base(pod, kind, planner)
    {
        Lag = new LagWatcher(pod, FindMasterAgentAsync);
        Eligibility = new EligibilityWatcher(Files, Lag);
        Replacement = new ReplacedMasterGuard(Files, Server, IsSuccessorAsync);
    }

    protected LagWatcher Lag { get; }

    protected EligibilityWatcher Eligibility { get; }

    protected ReplacedMasterGuard Replacement { get; }

    /// <summary>Why the agent has fenced this master; null if it hasn't.</summary>
    protected abstract string? FenceReason { get; }

    /// <inheritdoc cref="Contract.Servers.MasterOffsets.IsImporting"/>
    protected virtual bool IsImporting => false;

    public override async Task RunAsync() =>
        await await Task.WhenAny(Pod.ServePeersAsync(AnswerAnyPeerAsync), Replacement.RunAsync(), base.RunAsync());

    public override Task<AgentReply> AnswerAsync(AgentCall call) =>
        call is AgentCall.GiveUpMaster ? Replacement.GiveUpAsync(FenceReason is not null) : base.AnswerAsync(call);

    public override async Task<string> GetMetricsAsync() => await base.GetMetricsAsync() + Eligibility.Metrics;

    protected override async Task<HealthReport> CheckHealthAsync() =>
        await base.CheckHealthAsync() with { Fence = FenceReason, AwaitedMaster = Eligibility.Awaited };

    /// <summary>The election comes first, because a replica that wakes from a hang may stand at once.</summary>
    protected override async Task<ServerDecision> ReviewAsync(ServerDecision decision, ServerObservation server)
    {
        Replacement.Note(server);
        var info = server is ServerObservation.Answering { Info.IsLoading: false } answering ? answering.Info : null;
        try
        {
            if (info is not null)
                Lag.AddSample(info, IsImporting);
            await GuardElectionAsync(info);
        }
        catch (Exception exception) when (IsExpected(exception))
        {
            // The server must start and serve all the same. The next step tries again.
        }

        return decision;
    }

    /// <summary>Takes a step of <see cref="Eligibility"/>, and gives the server the verdict.</summary>
    /// <param name="info">The answer to INFO; null unless the server answers, and has loaded its data.</param>
    protected abstract Task GuardElectionAsync(InfoText? info);

    /// <summary>Answers the questions of other agents that aren't about memory or lag.</summary>
    protected abstract Task<PeerMessage> AnswerPeerAsync(PeerMessage question);

    /// <summary>Whether a replica has keys, and is now a master that continues the history with this id.</summary>
    /// <param name="replica">The replica's address in its master's INFO.</param>
    /// <param name="replicationId">The master's replication id.</param>
    protected abstract Task<bool> IsSuccessorAsync(string replica, string replicationId);

    private Task<PeerMessage> AnswerAnyPeerAsync(PeerMessage question)
    {
        if (question.AsksForOffsets)
            return Task.FromResult(new PeerMessage(Pod.Host) { Offsets = Lag.Offsets });
        if (question.WriterWait is not { } wait)
            return AnswerPeerAsync(question);
        SlowWritersForReplica(wait);
        return Task.FromResult(new PeerMessage(Pod.Host));
    }
}
