using RedisInfra.Admin.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement.Recovery;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Cli.Placement;

/// <summary>Carries out a <see cref="ManualSwitchover"/> in a Redis Cluster or a Sentinel set.</summary>
internal sealed class SwitchoverExecutor(LiveDeployment deployment)
{
    /// <summary>Returns when the replica is the master.</summary>
    /// <exception cref="IOException">A server has refused the switchover, or doesn't answer.</exception>
    /// <exception cref="TimeoutException">The replica wasn't promoted in time.</exception>
    /// <exception cref="Redis.Diagnostics.DiagnosticException">Another run is changing the cluster.</exception>
    public Task RunAsync(ManualSwitchover plan, CancellationToken cancellationToken) => plan.Topology switch
    {
        ObservedTopology.RedisCluster cluster => SwitchShardAsync(plan, cluster, cancellationToken),
        ObservedTopology.SentinelSet set => SwitchSetAsync(plan, set, cancellationToken),
        _ => throw new InvalidOperationException("bug in RedisInfra: this topology has no switchover"),
    };

    private async Task SwitchShardAsync(
        ManualSwitchover plan, ObservedTopology.RedisCluster cluster, CancellationToken cancellationToken)
    {
        await using var connections = await deployment.ConnectToMembersAsync(cancellationToken);
        await using var switcher = new MasterSwitcher(connections, deployment.Name, cluster.Views);
        await switcher.SwitchOverAsync(plan.Master, plan.Replica, cancellationToken);
    }

    private async Task SwitchSetAsync(
        ManualSwitchover plan, ObservedTopology.SentinelSet set, CancellationToken cancellationToken)
    {
        var host = SetRecovery.HostOf(set.Declared.Members.Single(member => member.Name == plan.Replica));
        var reply = await deployment.CallAsync(plan.Master, new AgentCall.SwitchOver(host), cancellationToken);
        if (reply.Outcome != AgentOutcome.Done)
            throw new IOException($"{plan.Master} hasn't confirmed the switchover: {reply.Message}");

        var wait = new Wait(
            $"{plan.Replica} to replace {plan.Master} as the master", TimeSpan.FromSeconds(30),
            TimeSpan.FromMilliseconds(500), TimeProvider.System);
        await wait.UntilAsync(IsMasterAsync, cancellationToken);

        async Task<bool> IsMasterAsync()
        {
            var answer = await deployment.CallAsync(plan.Replica, new AgentCall.CheckHealth(), cancellationToken);
            return answer.Status is { IsReady: true }
                && InfoText.Parse(answer.Health?.Info ?? "").Text("role") == "master";
        }
    }
}
