using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// redisinfra:index:Rollout: restarts the pods whose StatefulSet has a new template, in a safe order. Kubernetes can't
/// do that: it doesn't know which pod is a master, and would update all StatefulSets at the same time. Then it waits
/// for the pods of changed StatefulSets, and moves the pods that share a node or zone needlessly.
/// </summary>
internal sealed class RolloutResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.Rollout, RolloutSpec>
{
    private const string AwaitedOutput = "awaited";
    private const string Postponed = "Pods that haven't crashed only restart when an up finds all pods again.";

    protected override async Task<bool> HasDriftedAsync(
        DiffRequest request, Inputs<RolloutSpec> inputs, CancellationToken cancellationToken)
    {
        var pods = await RolloutPods.OpenAsync(environment, inputs, cancellationToken);
        var outdated = await pods.DriftedAsync(cancellationToken);
        var generations = await pods.GenerationsAsync(cancellationToken);
        var moves = await new MoveFinder(environment, inputs, pods).FindAsync(limit: 1, pinned: [], cancellationToken);
        var setsDiffer = generations.Count < inputs.Workloads.Length
            || ChangedSets(generations, request.OldOutputs).Any();
        return outdated.Length > 0 || setsDiffer || moves.Count > 0;
    }

    protected override Task PreviewAsync(Change<Inputs<RolloutSpec>> change, CancellationToken cancellationToken)
    {
        return environment.TryAsync(
            change.IsNew ? Timeouts.Preview : Timeouts.Plan,
            async deadline =>
            {
                var pods = await RolloutPods.OpenAsync(environment, change.Inputs, deadline);
                if (await pods.OrphansAsync(deadline) is [_, ..] orphans)
                {
                    await log.InfoAsync(change.Urn, EffectKind.Restart,
                        $"a deleted StatefulSet is created again, and adopts {Amounts.List(orphans)}; "
                        + "each pod restarts unless it has the declared template");
                }

                var outdated = await pods.PredictRestartsAsync(deadline);
                await PreviewMovesAsync(change, pods, outdated.Select(pod => pod.Name), deadline);
                if (outdated.Length == 0)
                    return;
                if (await FindAbsentAsync(change.Inputs, deadline) is [_, ..] absent)
                {
                    var where = Where(change.Inputs);
                    if (await pods.HasNewTemplateAsync(deadline) && !await pods.IsAnyCrashingAsync(deadline))
                        throw new DiagnosticException(absent.Refusal(where, RolloutWork.NeedsAllPods));
                    await log.WarnAsync(change.Urn, absent.Warning(where, Postponed).ToString());
                    return;
                }

                var rounds = RolloutPlan.Rounds(
                    await pods.WithRolesAsync(outdated, deadline), change.Inputs.Spec.MaxUnavailable);
                var names = Amounts.List(
                    rounds.SelectMany(round => round, (_, pod) => $"{pod}"), RolloutWork.MaxPodsInPlan);
                await log.InfoAsync(change.Urn, EffectKind.Restart,
                    $"restart order: {names}; {RolloutWork.Pace(rounds.Max(round => round.Length))}, in about "
                    + $"{Amounts.About(RolloutPlan.Duration(rounds))} plus the time to load the data");
                await log.UncheckedAsync(change.Urn, "the role", pods.UnreachablePods.Order());
            },
            why => log.UncheckedUnlessNewAsync(change, "the pods that restart", why), cancellationToken);
    }

    protected override async Task RunAsync(Change<Inputs<RolloutSpec>> change, CancellationToken cancellationToken)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, environment.EngineGone);
        var pods = await RolloutPods.OpenAsync(environment, change.Inputs, either.Token);
        // Growing volumes deletes a StatefulSet, and only Pulumi can create it again.
        if (await pods.MissingSetsAsync(either.Token) is [_, ..] missing)
        {
            throw new DiagnosticException(RolloutErrors.StatefulSetMissing.At(
                $"StatefulSet {Amounts.List(missing, RolloutWork.MaxPodsInPlan)}"));
        }

        // An interrupted restart must not keep the later steps from repairing what they can.
        var inputs = change.Inputs;
        if (await FindAbsentAsync(inputs, either.Token) is [_, ..] absent)
        {
            if (await pods.OutdatedAsync(either.Token) is [_, ..])
                await log.WarnAsync(change.Urn, absent.Warning(Where(inputs), Postponed).ToString());
            // A new deployment can only be formed with all its pods.
            await AwaitChangedSetsAsync(change, pods, change.IsNew ? [] : absent, either.Token);
            return;
        }

        var work = new RolloutWork(environment, log, pods, change);
        await NodesOf(inputs).GuardAsync(pod => IsOwn(inputs, pod), work.RunAsync, work.DescribeState, either.Token);
        await AwaitChangedSetsAsync(change, pods, absent: [], either.Token);

        var mover = new MoveWork(environment, log, pods, change);
        await NodesOf(inputs).GuardAsync(
            pod => IsOwn(inputs, pod), mover.RunAsync, () => "The remaining pods weren't moved.", either.Token);
    }

    /// <summary>Other StatefulSets aren't waited for, because a later step may repair their pods.</summary>
    private async Task AwaitChangedSetsAsync(
        Change<Inputs<RolloutSpec>> change, RolloutPods pods, IReadOnlyList<AbsentPod> absent,
        CancellationToken cancellationToken)
    {
        var generations = await pods.GenerationsAsync(cancellationToken);
        var changed = ChangedSets(generations, change.OldOutputs).ToList();
        await pods.RetryCrashedAsync(changed, absent, cancellationToken);
        var names = changed.Except(absent.Select(pod => pod.StatefulSet ?? ""));
        var timeout = change.TimeoutOr(RolloutWork.PodTimeout);
        try
        {
            await pods.AwaitSetsAsync(names, timeout, text => log.Progress(change.Urn, text), cancellationToken);
        }
        catch (ReadinessException failure)
        {
            throw new DiagnosticException(
                RolloutErrors.PodNotReady.At(change.Inputs.Spec.Deployment, $"{failure.Message}\n"));
        }

        change.Outputs[AwaitedOutput] = PropertyValues.Texts(generations.Values);
    }

    private static IEnumerable<string> ChangedSets(Dictionary<string, string> generations, PropertyBag oldOutputs) =>
        generations.ExceptBy(oldOutputs.Read<string[]>(AwaitedOutput) ?? [], set => set.Value).Select(set => set.Key);

    /// <param name="restarting">The pods that restart anyway, so that the scheduler places them again.</param>
    private async Task PreviewMovesAsync(
        Change<Inputs<RolloutSpec>> change, RolloutPods pods, IEnumerable<string> restarting,
        CancellationToken cancellationToken)
    {
        var finder = new MoveFinder(environment, change.Inputs, pods);
        var moves = await finder.FindAsync(limit: int.MaxValue, pinned: [], cancellationToken);
        var named = moves.ExceptBy(restarting, found => found.Move.Pod.Name).Select(found => $"{found.Move}").ToList();
        if (named.Count > 0)
        {
            await log.InfoAsync(change.Urn, EffectKind.Restart,
                $"restart to move to another node: {Amounts.List(named, RolloutWork.MaxPodsInPlan)}");
        }
    }

    private async Task<IReadOnlyList<AbsentPod>> FindAbsentAsync(
        Inputs<RolloutSpec> inputs, CancellationToken cancellationToken) =>
        (await NodesOf(inputs).FindAsync(cancellationToken)).Where(pod => IsOwn(inputs, pod)).Confirmed();

    private NodeCheck NodesOf(Inputs<RolloutSpec> inputs) =>
        new(environment, inputs.Kubernetes, Where(inputs)) { Selector = inputs.Spec.Pods };

    private static bool IsOwn(Inputs<RolloutSpec> inputs, AbsentPod pod) =>
        pod.StatefulSet is { } set && inputs.Spec.Workloads.Contains(set);

    private static string Where(Inputs<RolloutSpec> inputs) => $"restart of \"{inputs.Spec.Deployment}\"";
}
