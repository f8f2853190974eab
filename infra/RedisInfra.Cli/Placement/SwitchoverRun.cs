using RedisInfra.Admin.Placement;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement.Recovery;
using RedisInfra.Model.Pods;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Waiting;
using Spectre.Console;

namespace RedisInfra.Cli.Placement;

/// <summary>Shows a <see cref="ManualSwitchover"/>, asks, and carries it out.</summary>
internal sealed class SwitchoverRun(IAnsiConsole console, LiveDeployment deployment, Approval approval)
{
    private const int HoldSeconds = 3600;

    /// <returns>Whether the replica is the master now.</returns>
    public async Task<bool> RunAsync(string? pod, CancellationToken cancellationToken)
    {
        var observation = await deployment.ObserveAsync(cancellationToken);
        var shown = ManualSwitchover.Plan(deployment.Name, observation, pod);
        console.WriteLine($"{shown.Replica} replaces {shown.Master} as the master. Writes pause, and none is lost.");
        foreach (var domain in shown.CrowdedAfterwards(observation))
            console.WriteLine($"warning: afterwards, the cluster stops if {domain} fails: it has too many masters.");
        await approval.RequireYesAsync(deployment.Name, "Switch over?", cancellationToken);

        // The question may have been open for minutes.
        var plan = ManualSwitchover.Plan(
            deployment.Name, await deployment.ObserveAsync(cancellationToken), shown.Replica);
        if (plan.Master != shown.Master)
            throw new DiagnosticException(PlacementErrors.PlanChanged.At(deployment.Name));

        var isDone = plan.Topology switch
        {
            ObservedTopology.RedisCluster cluster => await SwitchShardAsync(plan, cluster, cancellationToken),
            ObservedTopology.SentinelSet set => await SwitchSetAsync(plan, set, cancellationToken),
            _ => throw new InvalidOperationException("bug in RedisInfra: this topology has no switchover"),
        };
        if (isDone)
            console.WriteLine($"{plan.Replica} is the master now.");
        return isDone;
    }

    private async Task<bool> SwitchShardAsync(
        ManualSwitchover plan, ObservedTopology.RedisCluster cluster, CancellationToken cancellationToken)
    {
        // The hold comes first, so that no agent makes a switchover of its own at the same time.
        var hold = new AgentCall.HoldRoles(HoldSeconds);
        var replies = await Task.WhenAll(
            deployment.CallAsync(plan.Master, hold, cancellationToken),
            deployment.CallAsync(plan.Replica, hold, cancellationToken));
        console.WriteLine(replies.Any(reply => reply.Outcome == AgentOutcome.Done)
            ? "The agents don't spread the masters for one hour. The next up does, unless spreadMasters is false."
            : $"warning: the agents may spread the masters again in a few minutes: {replies[0].Message}");

        await using var connections = await deployment.ConnectToMembersAsync(cancellationToken);
        await using var switcher = new MasterSwitcher(connections, deployment.Name, cluster.Views);
        await switcher.SwitchOverAsync(plan.Master, plan.Replica, cancellationToken);
        return true;
    }

    private async Task<bool> SwitchSetAsync(
        ManualSwitchover plan, ObservedTopology.SentinelSet set, CancellationToken cancellationToken)
    {
        var host = SetRecovery.HostOf(set.Declared.Members.Single(member => member.Name == plan.Replica));
        var reply = await deployment.CallAsync(plan.Master, new AgentCall.SwitchOver(host), cancellationToken);
        if (reply.Outcome != AgentOutcome.Done)
        {
            console.WriteLine($"{plan.Master} hasn't confirmed the switchover: {reply.Message}");
            return false;
        }

        var wait = new Wait(
            $"{plan.Replica} to replace {plan.Master} as the master", TimeSpan.FromSeconds(30),
            TimeSpan.FromMilliseconds(500), TimeProvider.System);
        await wait.UntilAsync(IsMasterAsync, cancellationToken);
        return true;

        async Task<bool> IsMasterAsync()
        {
            var answer = await deployment.CallAsync(plan.Replica, new AgentCall.CheckHealth(), cancellationToken);
            return answer.Status is { IsReady: true }
                && InfoText.Parse(answer.Health?.Info ?? "").Text("role") == "master";
        }
    }
}
