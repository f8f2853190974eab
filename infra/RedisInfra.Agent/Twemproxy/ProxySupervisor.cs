using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Twemproxy.Planning;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Twemproxy;

/// <summary>Supervises a proxy of twemproxy, and executes the decisions of <see cref="ProxyPlanner"/>.</summary>
internal sealed class ProxySupervisor : Supervisor
{
    private readonly TimeSpan _hangTimeout;
    private readonly ProxyProcesses _processes;
    private readonly ProxyShards _shards;
    private readonly ProxyKills _kills;
    private readonly ProxyHealth _health;
    private ProxyDecision? _decision;

    public ProxySupervisor(Pod pod, TimeSpan hangTimeout) : base(pod)
    {
        _hangTimeout = hangTimeout;
        _processes = new ProxyProcesses(pod);
        _shards = new ProxyShards(pod, _processes);
        _kills = new ProxyKills(pod);
        _health = new ProxyHealth(pod, _processes, _kills);
    }

    public override AgentStatus Status => _processes.State.Nutcrackers is []
        ? new(false, _decision?.Reason ?? "the agent has just started")
        : new(_health.Failure is null, _health.Failure ?? "a shard answers through the proxy");

    public override async Task RunAsync() =>
        await await Task.WhenAny(_shards.FollowMastersAsync(), _health.WatchAsync(), base.RunAsync());

    public override Task<string> GetMetricsAsync() => _health.GetMetricsAsync();

    public override Task<AgentReply> AnswerAsync(AgentCall call) => call switch
    {
        AgentCall.Reload => ChangeAsync(ReloadAsync),
        AgentCall.FollowShards follow => ChangeAsync(() => FollowShardsAsync(follow)),
        _ => base.AnswerAsync(call),
    };

    protected override async Task<HealthReport> CheckHealthAsync()
    {
        var history = _kills.History;
        var recentKills = history.Recent(Pod.Time.GetUtcNow()).Count;
        var unusable = await _shards.FindUnusableAsync();
        var unreachable = await _shards.FindUnreachableAsync();
        return new HealthReport
        {
            RecentKills = recentKills,
            LastKill = history.Last,
            UnusableServers = unusable is [] ? null : unusable,
            UnreachablePods = unreachable is [] ? null : unreachable,
        };
    }

    protected override async Task<TimeSpan> StepAsync()
    {
        await RefreshPoolsAsync(pool => pool.Closed is not null);
        await SettleAsync();
        return _processes.State.Pools is null ? WaitingInterval : ServingInterval;
    }

    private async Task<AgentReply> ReloadAsync()
    {
        var decision = await SettleAsync();
        if ((await _shards.FindUnusableAsync()).FirstOrDefault(server => server.RefusesPassword) is { } refusing)
            return new(AgentOutcome.Refused, $"the server {refusing.Name} refuses the password: {refusing.Error}");
        return decision.Step switch
        {
            ProxyStep.Serve => AgentReply.Done,
            ProxyStep.Wait => new(AgentOutcome.NoServer, decision.Reason),
            _ => new(AgentOutcome.Refused, decision.Reason),
        };
    }

    private async Task<AgentReply> FollowShardsAsync(AgentCall.FollowShards call)
    {
        await RefreshPoolsAsync(pool => pool.Name == call.Pool);
        // Writers wait for the answer that a pool is closed, so the other pools are only restarted afterwards.
        if (call.IsClosed)
            Wake();
        else if (await SettleAsync() is { Step: not ProxyStep.Serve } failure)
            return new(AgentOutcome.Unavailable, failure.Reason);

        var pool = _processes.State.Pools?.FirstOrDefault(served => served.Name == call.Pool);
        var isOpen = pool is { Closed: null };
        if (call.IsClosed)
            return isOpen ? new(AgentOutcome.Unavailable, "the shards that it reaches allow a ring") : AgentReply.Done;
        return isOpen ? AgentReply.Done : new(AgentOutcome.Unavailable, pool?.Closed ?? "it has no such pool");
    }

    /// <summary>Queries the shards of some pools again, and stops the proxy if they allow something else now.</summary>
    private async Task RefreshPoolsAsync(Func<ProxyPool, bool> isSelected)
    {
        if (_processes.State.Pools is not { } known || !known.Any(isSelected))
            return;
        var pools = await Task.WhenAll(
            known.Select(pool => isSelected(pool) ? _shards.QueryPoolAsync(pool.Name) : Task.FromResult(pool)));
        var next = _processes.State with { Pools = pools };
        if (next.Served().SequenceEqual(_processes.State.Served()))
            _processes.Save(next);
        else
            await ExecuteAsync(new(ProxyStep.Stop, "the shards have opened or closed a pool, or allow another ring"));
    }

    /// <summary>Takes steps until nothing is left to do.</summary>
    private async Task<ProxyDecision> SettleAsync()
    {
        while (true)
        {
            var observation = _processes.Observe() with
            {
                Hangs = _health.UnreachableFor >= _hangTimeout,
                RefusedFront = _processes.RefusedFront,
            };
            _kills.Watch(observation, _processes.State.Haproxy);
            var decision = ProxyPlanner.Next(_processes.DesiredConfiguration, observation);
            await ExecuteAsync(decision);
            if (decision.Step is ProxyStep.Wait or ProxyStep.Refuse or ProxyStep.Serve)
                return decision;
        }
    }

    private async Task ExecuteAsync(ProxyDecision decision)
    {
        if (decision != _decision)
            Pod.Log.Write($"{decision.Step}", decision.Reason);
        _decision = decision;
        if (decision.Step == ProxyStep.Ask)
            _processes.Save(new(await _shards.QueryPoolsAsync(), _processes.DesiredConfiguration.Access.HasFront));
        if (decision.Step is ProxyStep.Stop or ProxyStep.Retire or ProxyStep.StartFront)
            _kills.StopWatching();
        await _processes.ExecuteAsync(decision);
        if (decision.Step is ProxyStep.Stop or ProxyStep.Start or ProxyStep.StartFront)
            _health.CheckAgain();
    }
}
