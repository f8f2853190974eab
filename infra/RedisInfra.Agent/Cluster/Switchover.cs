using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Cluster;

/// <summary>
/// Prepares the stop of a cluster's member, and executes the decisions of <see cref="SwitchoverPlanner"/>. A master
/// also switches over if it can't write its files, or on request.
/// </summary>
internal sealed class Switchover(
    ServerFiles files, LocalServer server, ClusterPeers peers, ClusterExecutor actions, LagWatcher lag)
{
    /// <summary>Longer than an order and a query that time out. The pause ends by itself if the agent fails.</summary>
    private const string PauseMs = "6000";

    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_clientListTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_exitTimeout = TimeSpan.FromSeconds(15);

    private readonly Pod _pod = files.Pod;
    private readonly ClusterClientCloser _clients = new(files.Pod, server);
    private readonly TaskCompletionSource _mayStop = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private IDisposable? _emptyingAtExit;
    private State _state = new();

    public Task MayStop => _mayStop.Task;

    /// <summary>While no server runs or the server loads its data, there is nothing to switch over.</summary>
    public void Skip()
    {
        _state = new();
        if (_pod.IsLeaving)
            _mayStop.TrySetResult();
    }

    /// <param name="replication">The server's answer to INFO replication.</param>
    /// <param name="hasDiskError">Whether the server refuses writes because it can't write its files.</param>
    /// <param name="isRetired">Whether the member has left the cluster.</param>
    /// <returns>Whether a switchover is under way.</returns>
    public async Task<bool> StepAsync(InfoText replication, bool hasDiskError, bool isRetired)
    {
        var isLeaving = _pod.IsLeaving;
        if (_state.IsMarkedAsLeaving != isLeaving)
            await MarkAsync(isLeaving, isRetired);
        var needsSuccessor = isLeaving || (hasDiskError && replication.Text("role") == "master");
        if (MayStop.IsCompleted || !needsSuccessor)
        {
            _state = _state with { StartedAt = null };
            return false;
        }

        if (_state.StartedAt is null)
        {
            _state = _state with { StartedAt = _pod.Time.GetTimestamp(), SlotsOpenAt = _pod.Time.GetTimestamp() };
            actions.Reset();
        }

        var nodes = await server.ReadNodesAsync();
        if (nodes.Self is not { } self)
            return false;
        if (self.HasOpenSlots)
            _state = _state with { SlotsOpenAt = _pod.Time.GetTimestamp() };
        var replicas = OnlineReplicas(replication);
        var hasLink = ReplicaLink.IsCurrent(replication, files.Access.PingSeconds);
        if (hasLink && nodes.Find(self.Master) is { } master)
            await WatchMasterAsync(master);
        var input = new SwitchoverInput(self, isLeaving, replicas, _pod.Time.GetElapsedTime(_state.StartedAt!.Value))
        {
            ClosedFor = _pod.Time.GetElapsedTime(_state.SlotsOpenAt),
            InSync = ReplicaLink.InSync(replication, lag.InSyncOffset),
            IsHoldingWrites = _state.IsHoldingWrites,
            HasLink = hasLink,
            IsMasterLeaving = _state.IsMasterLeaving,
            Order = actions.LastOrder,
        };
        var decision = await DecideAsync(input);
        await HoldWritesAsync(decision, self);
        await ExecuteAsync(decision, self);
        if (decision.Step == NodeStep.Stop)
            _mayStop.TrySetResult();
        return isLeaving || input.Waited < NodeOrder.Timeout;
    }

    /// <summary>Answers <see cref="AgentCall.SwitchOver"/>.</summary>
    /// <param name="request">The request.</param>
    /// <param name="cause">Why it was made, for the replica's history.</param>
    public async Task<AgentReply> RequestAsync(AgentCall.SwitchOver request, string cause) =>
        await Requests.TryAsync(_pod.Time, s_clientListTimeout, deadline => BeginAsync(request, cause, deadline))
        ?? new(AgentOutcome.Unavailable, "the server doesn't answer");

    private async Task<AgentReply?> BeginAsync(
        AgentCall.SwitchOver request, string cause, CancellationToken cancellationToken)
    {
        // The promoted replica wouldn't know the slots that the run opens after the order.
        var clients = server.ListClientsAsync(cancellationToken);
        if (!request.HasLock && await clients.AnyAsync(HoldingClients.IsRun, cancellationToken))
            return new(AgentOutcome.Refused, "another run is moving slots or changing roles");
        if ((await server.ReadNodesAsync()).Self is not { } self)
            return new(AgentOutcome.Refused, "it isn't a master");

        var replicas = OnlineReplicas(await server.InfoAsync("replication"));
        var input = new SwitchoverInput(self, _pod.IsLeaving, replicas, Waited: TimeSpan.Zero)
        {
            RequestCause = cause,
            WantedReplica = request.Replica,
            Order = actions.LastOrder,
        };
        var decision = await DecideAsync(input);
        if (decision.Step != NodeStep.SwitchOver)
            return new(AgentOutcome.Refused, decision.Reason);
        await ExecuteAsync(decision, self);
        return new(AgentOutcome.Done, decision.Reason);
    }

    private async Task<NodeDecision> DecideAsync(SwitchoverInput input)
    {
        var askedAt = _pod.Time.GetTimestamp();
        var info = await server.InfoAsync("server");
        var answers = await peers.QueryAsync(input.Replicas, s_answerTimeout);
        input = input with { ServerTimeUsec = info.ServerTimeUsec, QueryTime = _pod.Time.GetElapsedTime(askedAt) };
        return SwitchoverPlanner.Next(input, answers);
    }

    private async Task ExecuteAsync(NodeDecision decision, NodeRecord self)
    {
        if (decision.Step == NodeStep.SwitchOver)
            await _clients.BeforeDemotionAsync();
        await actions.ExecuteAsync(decision, self: self);
    }

    /// <summary>Begins or renews the pause, and ends it after the switchover, so that writers are redirected.</summary>
    private async Task HoldWritesAsync(NodeDecision decision, NodeRecord self)
    {
        var wasHolding = _state.IsHoldingWrites;
        var isOrderingAgain = wasHolding && decision.Step == NodeStep.SwitchOver;
        if (decision.Step == NodeStep.PauseWrites || isOrderingAgain)
        {
            _state = _state with { IsHoldingWrites = true };
            await server.SendAsync("CLIENT", "PAUSE", PauseMs, "WRITE");
        }
        else if (wasHolding && self.Master is not null)
        {
            await server.SendAsync("CLIENT", "UNPAUSE");
            _state = _state with { IsHoldingWrites = false };
        }
    }

    private static List<string> OnlineReplicas(InfoText replication) =>
        [.. from replica in replication.Replicas where replica.Text("state") == "online" select replica.Text("ip")];

    /// <summary>
    /// Asks by name, because the master's IP may belong to a Service that doesn't lead to the agent. A busy master
    /// gives no report, and its last report then still applies.
    /// </summary>
    private async Task WatchMasterAsync(NodeRecord master)
    {
        if (await peers.QueryAsync(files.Cluster.Names.HostOf(master), s_answerTimeout) is { } report)
            _state = _state with { IsMasterLeaving = report.IsLeaving };
    }

    /// <summary>
    /// Marks a leaving member with cluster-replica-no-failover and its process title, so that no master switches over
    /// to it. A restart of the server clears both settings, and they are reverted here if only the agent was restarted.
    /// </summary>
    private async Task MarkAsync(bool isLeaving, bool isRetired)
    {
        var settings = await server.GetSettingsAsync(ClusterSettings.Title);
        if (isLeaving && isRetired)
        {
            _emptyingAtExit ??= _pod.Processes.OnTermination(EmptyDisk, preventsExit: false);
            _mayStop.TrySetResult();
        }
        else if (isLeaving)
        {
            await server.SetAsync(ClusterSettings.Marked(ClusterSettings.StoppingTitle));
        }
        else if (settings[ClusterSettings.Title] == ClusterSettings.StoppingTitle)
        {
            await server.SetAsync(ClusterSettings.Unmarked(files));
        }

        _state = new() { IsMarkedAsLeaving = isLeaving };
    }

    /// <summary>
    /// Empties the volume once the server has exited. The kubelet stops the agent after the server, and the server
    /// writes its files until it exits.
    /// </summary>
    private void EmptyDisk()
    {
        try
        {
            if (_pod.Processes.WaitForExit(files.State.Process, s_exitTimeout))
                files.Cluster.Empty();
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            _pod.Log.Write("keep", $"the files of this former member can't be deleted: {exception.Message}");
        }
    }

    private sealed record State
    {
        /// <summary>Whether the server's settings mark it as leaving; null if they haven't been checked.</summary>
        public bool? IsMarkedAsLeaving { get; init; }

        /// <summary>The timestamp at which the switchover began; null if none is under way.</summary>
        public long? StartedAt { get; init; }

        /// <summary>The timestamp at which a slot may last have been open.</summary>
        public long SlotsOpenAt { get; init; }

        /// <inheritdoc cref="SwitchoverInput.IsMasterLeaving"/>
        public bool? IsMasterLeaving { get; init; }

        /// <inheritdoc cref="SwitchoverInput.IsHoldingWrites"/>
        public bool IsHoldingWrites { get; init; }
    }
}
