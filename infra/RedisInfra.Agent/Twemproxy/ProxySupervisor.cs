using RedisInfra.Model.Agents;
using RedisInfra.Model.Twemproxy.Proxies;

namespace RedisInfra.Agent;

/// <summary>Supervises a proxy of twemproxy, and does what <see cref="ProxyPlanner"/> decides.</summary>
internal sealed class ProxySupervisor : Supervisor
{
    private readonly TimeSpan _hangTimeout;
    private readonly ProxyProcesses _processes = new();
    private readonly ProxyShards _shards;
    private readonly ProxyHealth _health;
    private ProxyDecision? _decision;

    public ProxySupervisor(TimeSpan hangTimeout) =>
        (_hangTimeout, _shards, _health) = (hangTimeout, new(_processes), new(_processes));

    public override AgentStatus Status => _processes.State.Nutcrackers is []
        ? new(false, _decision?.Reason ?? "the agent has just started")
        : new(_health.Failure is null, _health.Failure ?? "a shard answers through the proxy");

    public override async Task RunAsync() =>
        await await Task.WhenAny(_shards.FollowAsync(), _health.WatchAsync(), base.RunAsync());

    public override Task<byte[]>? RespondAsync(string path, CancellationToken token) =>
        path.Split('?')[0] == PodLayout.MetricsPath ? _health.MetricsAsync() : null;

    public override Task<AgentReply> AnswerAsync(AgentCall call) => call switch
    {
        AgentCall.Reload => ChangeAsync<AgentReply>(async () => await SettleAsync() switch
        {
            { Step: ProxyStep.Serve } => AgentReply.Done,
            var other => new(other.Step == ProxyStep.Wait ? AgentOutcome.NoServer : AgentOutcome.Refused, other.Reason),
        }),
        AgentCall.FollowShards follow => ChangeAsync(() => FollowAsync(follow)),
        _ => base.AnswerAsync(call),
    };

    protected override async Task<TimeSpan> StepAsync()
    {
        await AskAgainAsync(pool => pool.Closed is not null);
        await SettleAsync();
        return _processes.State.Pools is null ? WhileWaiting : WhileServing;
    }

    private async Task<AgentReply> FollowAsync(AgentCall.FollowShards call)
    {
        await AskAgainAsync(pool => pool.Name == call.Pool);
        // Writers wait for this answer, so other pools are started after it.
        if (call.IsClosed)
            Wake();
        else if (await SettleAsync() is { Step: not ProxyStep.Serve } failure)
            return new(AgentOutcome.Unavailable, failure.Reason);
        var pool = _processes.State.Pools?.FirstOrDefault(one => one.Name == call.Pool);
        return (pool is { Closed: null }) != call.IsClosed ? AgentReply.Done : new(
            AgentOutcome.Unavailable,
            call.IsClosed ? "the shards that it reaches allow a ring" : pool?.Closed ?? "it has no such pool");
    }

    /// <summary>Stops the proxy if the shards of these pools now allow something else.</summary>
    private async Task AskAgainAsync(Func<ProxyPool, bool> which)
    {
        if (_processes.State.Pools is not { } before || !before.Any(which))
            return;
        var now = await Task.WhenAll(
            before.Select(pool => which(pool) ? _shards.AskAsync(pool.Name) : Task.FromResult(pool)));
        var next = _processes.State with { Pools = now };
        if (next.Served().SequenceEqual(_processes.State.Served()))
            _processes.Save(next);
        else
            await DoAsync(new(ProxyStep.Stop, "the shards have opened or closed a pool, or allow another ring"));
    }

    /// <summary>Takes steps until nothing is left to do.</summary>
    private async Task<ProxyDecision> SettleAsync()
    {
        while (true)
        {
            var seen = ProxyProcesses.Look() with
            {
                Hangs = _health.SilentFor >= _hangTimeout,
                RefusedFront = _processes.RefusedFront,
            };
            var decision = ProxyPlanner.Next(_processes.Wanted, seen, TimeProvider.System.GetUtcNow());
            await DoAsync(decision);
            if (decision.Step is ProxyStep.Wait or ProxyStep.Refuse or ProxyStep.Serve)
                return decision;
        }
    }

    private async Task DoAsync(ProxyDecision decision)
    {
        if (decision != _decision)
            Log.Write($"{decision.Step}", decision.Reason);
        _decision = decision;
        if (decision.Step == ProxyStep.Ask)
            _processes.Save(new(await _shards.AskAsync(), _processes.Wanted.Access.HasFront));
        await _processes.DoAsync(decision);
        if (decision.Step is ProxyStep.Stop or ProxyStep.Start or ProxyStep.StartFront)
            _health.CheckAgain();
    }
}
