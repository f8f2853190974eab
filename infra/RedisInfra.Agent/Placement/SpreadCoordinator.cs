using RedisInfra.Agent.Cluster;
using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Events.Planning;
using RedisInfra.Agent.Placement.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Contract.Placement;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Agent.Placement;

/// <summary>
/// Spreads the masters of a Redis Cluster as <see cref="SpreadPlanner"/> decides, while this member is the coordinator.
/// It has a loop of its own, so that no failover waits for it.
/// </summary>
internal sealed class SpreadCoordinator(ServerFiles files, LocalServer server, ClusterPeers peers, RoleReporter roles)
{
    private const int MaxQueriesAtOnce = 8;

    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(30);

    /// <summary>A master without slot 0 only becomes the coordinator if somebody moves that slot.</summary>
    private static readonly TimeSpan s_intervalOfOtherMasters = TimeSpan.FromMinutes(5);

    private readonly Pod _pod = files.Pod;
    private readonly long _startedAt = files.Pod.Time.GetTimestamp();
    private SpreadSchedule _schedule = SpreadSchedule.None;
    private SpreadDecision? _lastDecision;

    private TimeSpan Now => _pod.Time.GetElapsedTime(_startedAt);

    /// <summary>Runs for as long as the agent does.</summary>
    /// <param name="isMaster">Whether the server was a master when the supervisor last asked it.</param>
    public async Task RunAsync(Func<bool> isMaster)
    {
        var pause = new Pause(_pod.Time);
        var interval = s_interval;
        while (true)
        {
            await pause.WaitAsync(interval);
            interval = s_interval;
            try
            {
                if (isMaster() && roles.IsSpreadingOn)
                    interval = await StepAsync();
                else
                    _schedule = SpreadSchedule.None;
            }
            catch (Exception exception) when (Supervisor.IsExpected(exception))
            {
                // The supervisor reports what is wrong with the server or the files.
                _schedule = SpreadSchedule.None;
            }
        }
    }

    /// <returns>The time until the next step.</returns>
    private async Task<TimeSpan> StepAsync()
    {
        var known = await server.ReadNodesAsync();
        if (!SpreadPlanner.IsCoordinator(known))
        {
            _schedule = SpreadSchedule.None;
            return known.Self is { HasSlots: true } ? s_intervalOfOtherMasters : s_interval;
        }

        var view = ViewDigest.OfRoles(known.Lines) + ViewDigest.OfAddresses(known.Lines);
        _schedule = _schedule.Seen(view, Now);
        if (Now >= _schedule.DueAt)
        {
            var decision = await DecideAsync(known);
            _schedule = _schedule.After(decision, Now);
            await ExecuteAsync(decision);
        }

        return s_interval;
    }

    private async Task<SpreadDecision> DecideAsync(NodeTable known)
    {
        var names = files.Cluster.Names;
        string[] hosts = [names.Host, .. names.ShardPeers, .. names.Others];
        if (SpreadPlanner.FindObstacle(known, hosts.Length) is { } obstacle)
            return new SpreadDecision.Wait(obstacle);

        var answers = await QueryUntilObstacleAsync(hosts, ViewDigest.OfRoles(known.Lines));
        var decision = SpreadPlanner.Next(known, hosts, answers);
        if (decision is not SpreadDecision.SwitchOver { Step: var step })
            return decision;

        // In a large cluster, the first answers are old by now. The replica comes first: see RoleReport.CanReplace.
        foreach (var host in new[] { step.Replica.Name, step.Master.Name })
        {
            answers.Remove(host);
            if (await peers.QueryRoleAsync(host, checksClients: true, s_answerTimeout) is { } answer)
                answers[host] = answer;
        }

        var confirmed = SpreadPlanner.Next(known, hosts, answers);
        if (confirmed == decision || confirmed is SpreadDecision.Wait)
            return confirmed;
        return new SpreadDecision.Wait($"{step.Replica.Name} can't replace its master any more");
    }

    private async Task<Dictionary<string, AgentRoleReport>> QueryUntilObstacleAsync(string[] hosts, string view)
    {
        var answers = new Dictionary<string, AgentRoleReport>();
        foreach (var group in hosts.Chunk(MaxQueriesAtOnce))
        {
            var reports = await Task.WhenAll(
                group.Select(host => peers.QueryRoleAsync(host, checksClients: false, s_answerTimeout)));
            for (var index = 0; index < group.Length; index++)
            {
                if (reports[index] is { } report)
                    answers[group[index]] = report;
                if (SpreadPlanner.FindObstacle(group[index], reports[index], view) is not null)
                    return answers;
            }
        }

        return answers;
    }

    private async Task ExecuteAsync(SpreadDecision decision)
    {
        if (decision is SpreadDecision.Wait wait && decision != _lastDecision)
            _pod.Log.Write("keep-masters", wait.Reason);
        _lastDecision = decision;
        if (decision is not SpreadDecision.SwitchOver(var step, var replicaId))
            return;

        _pod.Log.Write("spread", $"a node or zone has half of the masters or more, so {step}");
        await peers.RequestSwitchoverAsync(step.Master.Name, replicaId, PromotionCauses.Spread);
    }
}
