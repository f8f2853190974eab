using RedisInfra.Contract.Pods;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement.Recovery;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;
using Spectre.Console;

namespace RedisInfra.Cli.Placement;

/// <summary>Shows a <see cref="ManualSwitchover"/>, asks, and carries it out.</summary>
internal sealed class SwitchoverRun(IAnsiConsole console, LiveDeployment deployment, Approval approval)
{
    private const int HoldSeconds = 3600;

    public async Task RunAsync(string? pod, CancellationToken cancellationToken)
    {
        var observation = await deployment.ObserveAsync(cancellationToken);
        var shown = ManualSwitchover.Plan(deployment.Name, observation, pod);
        console.WriteLine($"{shown.Replica} replaces {shown.Master} as the master. Writes pause, and none is lost.");
        if (string.Join(" or ", shown.CrowdedAfterwards(observation)) is { Length: > 0 } domains)
            console.WriteLine($"warning: afterwards, the cluster stops if {domains} fails: it has too many masters.");
        await approval.RequireYesAsync(deployment.Name, "Switch over?", cancellationToken);

        // The question may have been open for minutes.
        var plan = ManualSwitchover.Plan(
            deployment.Name, await deployment.ObserveAsync(cancellationToken), shown.Replica);
        if (plan.Master != shown.Master)
        {
            throw new DiagnosticException(ServerErrors.PlanOutdated.At(
                deployment.Name, remedy: "Nothing was changed. Run the command again."));
        }

        // The hold comes first, so that no agent makes a switchover of its own at the same time.
        if (plan.Topology is ObservedTopology.RedisCluster)
            await HoldRolesAsync(plan, cancellationToken);
        await deployment.Switchovers.RunAsync(plan.Master, plan.Request, cancellationToken);
        console.WriteLine($"{plan.Replica} is the master now.");
        await SettleAsync(observation, cancellationToken);
    }

    /// <summary>The other servers follow within seconds. Until then, <c>status</c> would report them.</summary>
    private async Task SettleAsync(Observation before, CancellationToken cancellationToken)
    {
        var expected = (await FindCodesAsync(before)).Append(HealthErrors.SinglePointOfFailure.Code).ToHashSet();
        var wait = new Wait(
            "the other servers to follow", TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(1), TimeProvider.System);
        do
        {
            if (expected.IsSupersetOf(await FindCodesAsync(await deployment.ObserveAsync(cancellationToken))))
                return;
        }
        while (await wait.TryPauseAsync(cancellationToken));

        console.WriteLine($"warning: {wait.TimeoutMessage}. Run redisinfra status.");

        async Task<IEnumerable<string>> FindCodesAsync(Observation observation) =>
            from finding in (await deployment.EvaluateAsync(observation, cancellationToken)).Findings
            where finding.Level != HealthLevel.Ok
            select finding.Message.Code;
    }

    private async Task HoldRolesAsync(ManualSwitchover plan, CancellationToken cancellationToken)
    {
        var hold = new AgentCall.HoldRoles(HoldSeconds);
        var replies = await Task.WhenAll(
            deployment.CallAsync(plan.Master, hold, cancellationToken),
            deployment.CallAsync(plan.Replica, hold, cancellationToken));
        console.WriteLine(replies.Any(reply => reply.Outcome == AgentOutcome.Done)
            ? "The agents don't spread the masters for one hour. The next up does, unless "
                + "placement.spreadMasters is false."
            : $"warning: the agents may spread the masters again in a few minutes: {replies[0].Message}");
    }
}
