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
/// do that: it doesn't know which pod is a master, and would update all StatefulSets at the same time. Some templates
/// reach the pods in place instead. Then it waits for the pods of changed StatefulSets, and moves the pods that share a
/// node or zone needlessly.
/// </summary>
internal sealed class RolloutResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.Rollout, RolloutSpec>
{
    private const string AwaitedOutput = "awaited";
    private const string Postponed = "Pods that haven't crashed only restart when an up finds all pods again.";

    protected override async Task<bool> HasDriftedAsync(
        DiffRequest request, SpecInputs<RolloutSpec> inputs, CancellationToken cancellationToken)
    {
        var pods = await RolloutPods.OpenAsync(environment, inputs, cancellationToken);
        var observed = await pods.ObserveAsync(cancellationToken);
        var setsDiffer = observed.MissingSets.Count > 0 || ChangedSets(observed.Generations, request.OldOutputs).Any();
        if (setsDiffer || observed.HasDrifted)
            return true;

        var finder = new MoveFinder(environment, inputs, pods);
        return await finder.FindAsync(observed, limit: 1, pinned: [], cancellationToken) is [_, ..];
    }

    protected override Task PreviewAsync(Change<SpecInputs<RolloutSpec>> change, CancellationToken cancellationToken)
    {
        return environment.TryAsync(
            change.IsNew ? Timeouts.Preview : Timeouts.Plan,
            async deadline =>
            {
                var pods = await RolloutPods.OpenAsync(environment, change.Inputs, deadline);
                var observed = (await pods.ObserveAsync(deadline)).AfterScaleIn();
                if (observed.Orphans is [_, ..] orphans)
                {
                    await log.InfoAsync(change.Urn, EffectKind.Restart,
                        $"a deleted StatefulSet is created again, and adopts {Amounts.List(orphans)}; "
                        + "each pod restarts unless it has the declared template");
                }

                var last = change.OldInputs is null ? null : DeclaredPod.From(change.OldInputs.Bag);
                var outdated = observed.Foresee(Forecast.Restarts, last);
                await PreviewMovesAsync(change, pods, observed, outdated, deadline);
                // This is no effect: only the command sees the final template, and knows whether these pods restart.
                if (observed.Foresee(Forecast.Undecided, last) is [_, ..] undecided)
                {
                    var listed = Amounts.List(undecided.Select(pod => pod.Name), RolloutWork.MaxPodsInPlan);
                    await log.InfoAsync(change.Urn, $"{listed}: each pod restarts unless the update leaves its "
                        + "StatefulSet with the template that the pod has");
                }

                await PreviewGrowthAsync(change, observed.Foresee(Forecast.Grows, last));
                if (outdated.Length == 0)
                    return;
                if (await FindAbsentAsync(change.Inputs, deadline) is [_, ..] absent)
                {
                    var where = Where(change.Inputs);
                    if (observed.HasNewTemplate && !observed.IsAnyCrashing)
                        throw new DiagnosticException(absent.Refusal(where, RolloutWork.NeedsAllPods));
                    await log.WarnAsync(change.Urn, absent.Warning(where, Postponed).ToString());
                    return;
                }

                var spec = change.Inputs.Spec;
                var rounds = RolloutPlan.Rounds(
                    await pods.WithRolesAsync(outdated, observed.AllPods, deadline), spec.MaxUnavailable);
                var names = Amounts.List(
                    rounds.SelectMany(round => round, (_, pod) => $"{pod}"), RolloutWork.MaxPodsInPlan);
                var reason = observed.HasNewTemplate ? "" : "pods restart that an earlier change hasn't reached; ";
                if (observed.ForeseeObstacles().FirstOrDefault() is { } obstacle)
                    reason += $"not in place, because {obstacle}; ";
                var outage = spec.PodsAreShards is true ? "; without a replica, a shard is down while it restarts" : "";
                await log.InfoAsync(change.Urn, EffectKind.Restart,
                    $"{reason}restart order: {names}; {RolloutWork.Pace(rounds.Max(round => round.Length))}, in about "
                    + $"{Amounts.About(RolloutPlan.Duration(rounds))} plus the time to load the data{outage}");
                await log.UncheckedAsync(change.Urn, "the role", pods.UnreachablePods.Order());
            },
            why => log.UncheckedUnlessNewAsync(change, "the pods that restart", why), cancellationToken);
    }

    protected override async Task RunAsync(Change<SpecInputs<RolloutSpec>> change, CancellationToken cancellationToken)
    {
        var pods = await RolloutPods.OpenAsync(environment, change.Inputs, cancellationToken);
        var observed = await pods.ObserveAsync(cancellationToken);
        // Growing volumes deletes a StatefulSet, and only Pulumi can create it again.
        if (observed.MissingSets is [_, ..] missing)
        {
            throw new DiagnosticException(HealthErrors.ObjectMissing.At(
                $"StatefulSet {Amounts.List(missing, RolloutWork.MaxPodsInPlan)}",
                "The StatefulSet is in Pulumi's state, but doesn't exist in Kubernetes.",
                cause: "Nothing would replace a pod that fails.",
                remedy: "Run `redisinfra up --refresh`, or `pulumi up --refresh`, which creates the StatefulSet "
                    + "again. Running pods and their PVCs are kept."));
        }

        var inPlace = new InPlaceWork(environment, log, pods, change);
        await inPlace.RunAsync(observed, cancellationToken);

        // An interrupted restart must not keep the later steps from repairing what they can.
        var inputs = change.Inputs;
        if (await FindAbsentAsync(inputs, cancellationToken) is [_, ..] absent)
        {
            if (observed.Outdated is [_, ..])
                await log.WarnAsync(change.Urn, absent.Warning(Where(inputs), Postponed).ToString());
            // A new deployment can only be formed with all its pods.
            await AwaitChangedSetsAsync(change, pods, change.IsNew ? [] : absent, cancellationToken);
            return;
        }

        var work = new RolloutWork(environment, log, pods, change);
        await NodesOf(inputs).GuardAsync(
            pod => IsOwn(inputs, pod), work.RunAsync, work.DescribeState, cancellationToken);
        // The other members of a shard have waited for those that had to restart.
        if (observed.Outdated is [_, ..])
            await inPlace.RunAsync(await pods.ObserveAsync(cancellationToken), cancellationToken);
        await AwaitChangedSetsAsync(change, pods, absent: [], cancellationToken);

        var mover = new MoveWork(environment, log, pods, change);
        await NodesOf(inputs).GuardAsync(
            pod => IsOwn(inputs, pod), mover.RunAsync, () => "The remaining pods weren't moved.", cancellationToken);
    }

    /// <summary>Other StatefulSets aren't waited for, because a later step may repair their pods.</summary>
    private async Task AwaitChangedSetsAsync(
        Change<SpecInputs<RolloutSpec>> change, RolloutPods pods, IReadOnlyList<AbsentPod> absent,
        CancellationToken cancellationToken)
    {
        var observed = await pods.ObserveAsync(cancellationToken);
        var changed = ChangedSets(observed.Generations, change.OldOutputs).ToList();
        // The kubelet could wait five minutes before it starts a crashed server again.
        var crashed = observed.FindRepairable(changed).ExceptBy(absent.Select(pod => pod.Name), pod => pod.Name);
        if (crashed.Any())
            await pods.TryDeleteAsync(crashed, cancellationToken);

        var names = changed.Except(absent.Select(pod => pod.StatefulSet ?? "")).ToList();
        var timeout = change.TimeoutOr(ReadinessOptions.DefaultTimeout);
        try
        {
            await pods.AwaitSetsExceptLaggingAsync(
                names, timeout, text => log.Progress(change.Urn, text), cancellationToken);
        }
        catch (ReadinessException failure)
        {
            throw new DiagnosticException(
                RolloutErrors.PodNotReady.At(change.Inputs.Spec.Deployment, $"{failure.Message}\n"));
        }

        change.Outputs[AwaitedOutput] = PropertyValues.Texts(observed.Generations.Values);
    }

    private static IEnumerable<string> ChangedSets(Dictionary<string, string> generations, PropertyBag oldOutputs) =>
        generations.ExceptBy(oldOutputs.Read<string[]>(AwaitedOutput) ?? [], set => set.Value).Select(set => set.Key);

    private async Task PreviewGrowthAsync(Change<SpecInputs<RolloutSpec>> change, IReadOnlyList<RolloutPod> growing)
    {
        if (growing.Count == 0)
            return;
        var names = Amounts.List(growing.Select(pod => pod.Name), RolloutWork.MaxPodsInPlan);
        await log.InfoAsync(change.Urn, EffectKind.Resize, $"{names}: each pod grows in place, without a restart");
    }

    private async Task PreviewMovesAsync(
        Change<SpecInputs<RolloutSpec>> change, RolloutPods pods, RolloutObservation observed,
        IEnumerable<RolloutPod> outdated, CancellationToken cancellationToken)
    {
        var finder = new MoveFinder(environment, change.Inputs, pods);
        var moves = await finder.FindAsync(observed, limit: int.MaxValue, pinned: [], cancellationToken);
        // The scheduler places these pods again anyway.
        var restarting = outdated.Select(pod => pod.Name);
        var named = moves.ExceptBy(restarting, found => found.Move.Pod.Name).Select(found => $"{found.Move}").ToList();
        if (named.Count > 0)
        {
            await log.InfoAsync(change.Urn, EffectKind.Restart,
                $"restart to move to another node: {Amounts.List(named, RolloutWork.MaxPodsInPlan)}");
        }
    }

    private async Task<IReadOnlyList<AbsentPod>> FindAbsentAsync(
        SpecInputs<RolloutSpec> inputs, CancellationToken cancellationToken) =>
        (await NodesOf(inputs).FindAsync(cancellationToken)).Where(pod => IsOwn(inputs, pod)).Confirmed();

    private NodeGuard NodesOf(SpecInputs<RolloutSpec> inputs) =>
        new(environment, inputs.Kubernetes, Where(inputs)) { Selector = inputs.Spec.Pods };

    private static bool IsOwn(SpecInputs<RolloutSpec> inputs, AbsentPod pod) =>
        pod.StatefulSet is { } set && inputs.Spec.Workloads.Contains(set);

    private static string Where(SpecInputs<RolloutSpec> inputs) => $"restart of \"{inputs.Spec.Deployment}\"";
}
