using System.Collections.Immutable;
using RedisInfra.Cli.Placement;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement.Recovery;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Rollout;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;
using Spectre.Console;

namespace RedisInfra.Cli.Rollout;

/// <summary>
/// Shows the plan of a <see cref="ManualRestart"/>, asks, and carries it out. The stack isn't locked, so the whole
/// deployment is checked again before each pod.
/// </summary>
internal sealed class RestartRun(
    IAnsiConsole console, LiveDeployment deployment, PodRestarter restarter, Approval approval)
{
    /// <summary>A restart causes findings that pass by themselves. They are only shown if they last longer.</summary>
    private static readonly TimeSpan s_quietTime = TimeSpan.FromSeconds(45);

    /// <summary>The names of the pods that this run has deleted.</summary>
    private readonly List<string> _deleted = [];

    /// <param name="names">The pods to restart; empty for all servers and Sentinels.</param>
    public async Task RunAsync(IReadOnlyCollection<string> names, CancellationToken cancellationToken)
    {
        if (deployment.HasIncompleteRecord)
        {
            throw new DiagnosticException(HealthErrors.UpdateUnfinished.At(
                deployment.Name,
                cause: "A pod could restart with a part of that update, and only the Pulumi state shows which part.",
                remedy: "Wait for the update. If it has failed, work in the project's folder: run `redisinfra up`, or "
                    + $"`redisinfra restart {deployment.Name} --stack STACK`."));
        }

        var observation = await deployment.ObserveAsync(cancellationToken);
        var plan = ManualRestart.Plan(deployment.Declaration, observation, names);
        await CheckAsync(observation, plan, cancellationToken);
        Show(observation, plan);
        await approval.RequireYesAsync(deployment.Name, "Restart?", cancellationToken);

        try
        {
            foreach (var (index, pod) in plan.Index())
            {
                console.WriteLine($"restart {index + 1} of {plan.Length}: {pod}");
                await RestartAsync(pod, cancellationToken);
            }
        }
        finally
        {
            ShowState(plan);
        }

        // The restart of a broken pod doesn't wait for a healthy deployment, because other pods may be broken, too.
        if (plan.Any(pod => pod.IsReady))
            await SpreadMastersAsync(await WaitUntilSettledAsync(cancellationToken), cancellationToken);
    }

    /// <exception cref="DiagnosticException">The deployment or one of the pods isn't fit for a restart.</exception>
    private async Task CheckAsync(
        Observation observation, ImmutableArray<RolloutPod> plan, CancellationToken cancellationToken)
    {
        if (await FindObstaclesAsync(observation, plan.FirstOrDefault(), cancellationToken) is [_, ..] obstacles)
            throw new DiagnosticException([RolloutErrors.RestartNotSafe.At(deployment.Name), .. obstacles]);

        var erased = observation.Pods.Where(pod => pod.IsEphemeral).Select(pod => pod.Name)
            .Intersect(plan.Select(pod => pod.Name));
        var lost = KeptFlushes.LostWith([.. erased], observation.Pods.Select(pod => (pod.Name, pod.Agent?.Flushes)));
        if (!deployment.IsCache && KeptFlushes.RiskOf(deployment.Name, lost) is { } risk)
            throw new DiagnosticException(risk.Finding);

        // While a pod is broken, the other pods may lack the copy that its restart gives them back.
        var checkable = plan is [{ IsReady: false } broken, ..] ? [broken] : plan;
        var pods = observation.Pods.IntersectBy(checkable.Select(pod => pod.Name), pod => pod.Name);
        var answers = await Concurrently.SelectAsync(
            pods, pod => restarter.TryDeleteAsync(pod, isDryRun: true, cancellationToken));
        if (answers.OfType<Diagnostic>().ToList() is [_, ..] refusals)
            throw new DiagnosticException(refusals);
    }

    private void Show(Observation observation, ImmutableArray<RolloutPod> plan)
    {
        var order = Amounts.List(plan.Select(pod => $"{pod}"), RolloutWork.MaxPodsInPlan);
        var duration = RolloutPlan.Duration(RolloutPlan.Rounds(plan, limit: 1));
        console.WriteLine($"Restart order: {order}.");
        console.WriteLine($"The restart takes about {Amounts.About(duration)}, plus the time to load the data.");
        if (ManualRestart.FindOutages(observation, plan).ToList() is [_, ..] outages)
            console.WriteLine($"warning: no other pod serves the clients of {Amounts.List(outages)} meanwhile.");
    }

    private void ShowState(ImmutableArray<RolloutPod> plan)
    {
        var left = plan.Select(pod => pod.Name).Except(_deleted).ToList();
        console.WriteLine($"Restarted {_deleted.Count} of {Amounts.Count(plan.Length, "pod")}.");
        if (left.Count > 0)
            console.WriteLine($"To continue, run the command again with these pods: {string.Join(' ', left)}");
    }

    private async Task RestartAsync(RolloutPod next, CancellationToken cancellationToken)
    {
        var before = await WaitAsync($"a safe moment to restart {next.Name}", TryDeleteAsync, cancellationToken);
        _deleted.Add(next.Name);
        if (FindIn(before) is { } deleted)
            await WaitAsync($"{next.Name} to be ready again", now => CheckNewPodAsync(deleted, now), cancellationToken);

        // The pod of a Kubernetes Deployment has another name if somebody else has replaced it since the plan.
        ObservedPod? FindIn(Observation observation) => observation.Pods.FirstOrDefault(pod => pod.Name == next.Name);

        async Task<IReadOnlyList<Diagnostic>> TryDeleteAsync(Observation now)
        {
            var obstacles = await FindObstaclesAsync(now, next, cancellationToken);
            if (obstacles.Count > 0 || FindIn(now) is not { } pod)
                return obstacles;
            var refusal = await restarter.TryDeleteAsync(pod, isDryRun: false, cancellationToken);

            // Each further attempt at a switchover could pause the clients' writes again.
            if (refusal is not null && refusal.Is(RolloutErrors.SwitchoverFailed))
                throw new DiagnosticException(refusal);
            return refusal is null ? [] : [refusal];
        }

        async Task<IReadOnlyList<Diagnostic>> CheckNewPodAsync(ObservedPod old, Observation now)
        {
            if (ManualRestart.IsReplaced(old, before, now))
                return [];
            var obstacles = await FindObstaclesAsync(now, next: null, cancellationToken);
            return [.. obstacles.DefaultIfEmpty(HealthErrors.PodNotReady.At(next.Name))];
        }
    }

    private Task<Observation> WaitUntilSettledAsync(CancellationToken cancellationToken) => WaitAsync(
        "the deployment to be healthy", now => FindObstaclesAsync(now, next: null, cancellationToken),
        cancellationToken);

    /// <summary>Observes the deployment until an attempt finds no reason to wait. Returns that observation.</summary>
    private async Task<Observation> WaitAsync(
        string description, Func<Observation, Task<IReadOnlyList<Diagnostic>>> attempt,
        CancellationToken cancellationToken)
    {
        var wait = new Wait(description, deployment.StartTimeout, TimeSpan.FromSeconds(2), TimeProvider.System);
        var shownCodes = new HashSet<string>();
        while (true)
        {
            var observation = await deployment.ObserveAsync(cancellationToken);
            if (await attempt(observation) is not [var reason, ..])
                return observation;
            if (wait.Elapsed > s_quietTime && shownCodes.Add(reason.Code))
                console.WriteLine($"waiting for {description}: {reason}");
            await wait.PauseAsync(cancellationToken);
        }
    }

    private async Task<IReadOnlyList<Diagnostic>> FindObstaclesAsync(
        Observation observation, RolloutPod? next, CancellationToken cancellationToken)
    {
        var health = await deployment.EvaluateAsync(observation, cancellationToken);
        return ManualRestart.FindObstacles(deployment.Name, observation, health.Findings, next);
    }

    /// <summary>Each master has switched over before its restart, which may have left too many in one zone.</summary>
    private async Task SpreadMastersAsync(Observation observation, CancellationToken cancellationToken)
    {
        if (observation.Topologies is not [ObservedTopology.RedisCluster { Views: var views }])
            return;
        var places = await restarter.ReadPlacesAsync(views.Live.Select(view => view.Member.Name), cancellationToken);
        var spreadsMasters = places.Table is not null;
        if (!spreadsMasters)
            return;

        await using var connections = await deployment.ConnectToMembersAsync(cancellationToken);
        var spreader = places.CreateSpreader(connections);
        var plan = await spreader.PlanAsync(views, cancellationToken);
        await spreader.RunAsync(
            deployment.Switchovers, views, plan, step => console.WriteLine($"spreading the masters: {step}"),
            cancellationToken);
    }
}
