using System.Runtime.CompilerServices;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// redisinfra:index:Rollout: restarts the pods whose StatefulSet has a new template, in a safe order. Kubernetes can't
/// do that: it doesn't know which pod is a master, and would update all StatefulSets at the same time.
/// </summary>
internal sealed class RolloutResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.Rollout, RolloutSpec>
{
    protected override async IAsyncEnumerable<Drift> WatchAsync(
        Inputs<RolloutSpec> inputs, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var pods = await RolloutPods.OpenAsync(environment, inputs, cancellationToken);
        var outdated = await pods.DriftedAsync(cancellationToken);
        var missing = await pods.MissingSetsAsync(cancellationToken);
        yield return outdated.Length > 0 || missing.Count > 0 ? Drift.Work : Drift.None;
    }

    protected override Task PreviewAsync(Change<Inputs<RolloutSpec>> change, CancellationToken cancellationToken)
    {
        return environment.TryAsync(
            change.IsNew ? Timeouts.Preview : Timeouts.Plan,
            async deadline =>
            {
                await using var pods = await RolloutPods.OpenAsync(environment, change.Inputs, deadline);
                if (await pods.OrphansAsync(deadline) is [_, ..] orphans)
                {
                    await log.InfoAsync(change.Urn, EffectKind.Restart,
                        $"a deleted StatefulSet is created again, and adopts {Amounts.List(orphans)}; "
                        + "each pod restarts unless it has the declared template");
                }

                var outdated = await pods.PredictRestartsAsync(deadline);
                if (outdated.Length == 0)
                    return;
                var rounds = RolloutPlan.Rounds(
                    await pods.WithRolesAsync(outdated, deadline), change.Inputs.Spec.MaxUnavailable);
                var names = Amounts.List(
                    rounds.SelectMany(round => round, (_, pod) => $"{pod}"), RolloutWork.MaxPodsInPlan);
                await log.InfoAsync(change.Urn, EffectKind.Restart,
                    $"restart order: {names}; {RolloutWork.Pace(rounds.Max(round => round.Length))}, in about "
                    + $"{Amounts.About(RolloutPlan.Duration(rounds))} plus the time to load the data");
                await log.UncheckedAsync(change.Urn, Unchecked.Create("the role", pods.UnreachablePods.Order()));
            },
            why => change.IsNew ? Task.CompletedTask
                : log.UncheckedAsync(change.Urn, new Unchecked("the pods that restart", why)),
            cancellationToken);
    }

    protected override async Task RunAsync(Change<Inputs<RolloutSpec>> change, CancellationToken cancellationToken)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, environment.EngineGone);
        await using var pods = await RolloutPods.OpenAsync(environment, change.Inputs, either.Token);
        // Growing volumes deletes a StatefulSet, and only Pulumi can create it again.
        if (await pods.MissingSetsAsync(either.Token) is [_, ..] missing)
        {
            throw new DiagnosticException(RolloutErrors.StatefulSetMissing.At(
                $"StatefulSet {Amounts.List(missing, RolloutWork.MaxPodsInPlan)}"));
        }

        await new RolloutWork(environment, log, pods, change).RunAsync(either.Token);
    }
}
