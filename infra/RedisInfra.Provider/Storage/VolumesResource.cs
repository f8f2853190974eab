using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;
using RedisInfra.Model.Storage;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Removal;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Storage;

/// <summary>
/// redisinfra:index:Volumes: comes right before a workload with data, and so is deleted right after it. It grows the
/// PVCs before the workload changes, and deletes the pods that Pulumi leaves when it deletes a StatefulSet. A single
/// server has no PVC template, so its PVC is also created and deleted here.
/// </summary>
internal sealed class VolumesResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.Volumes, VolumesSpec>
{
    private readonly VolumeGrowth _growth = new(environment, log);
    private readonly ServerPvcKeeper _keeper = new(environment, log);

    protected override async Task<bool> HasDriftedAsync(
        DiffRequest request, SpecInputs<VolumesSpec> inputs, CancellationToken cancellationToken) =>
        ServerPvc.From(inputs) is { } pvc && !await _keeper.ExistsAsync(pvc, cancellationToken);

    protected override async Task PreviewAsync(
        Change<SpecInputs<VolumesSpec>> change, CancellationToken cancellationToken)
    {
        if (!change.IsNew && ServerPvc.From(change.Inputs) is { } pvc)
            await _keeper.PreviewAsync(change.Urn, pvc, cancellationToken);
    }

    protected override async Task RunAsync(Change<SpecInputs<VolumesSpec>> change, CancellationToken cancellationToken)
    {
        if (change.OldInputs is { } old)
            await new PodKeeper(environment, log, change.Inputs).RefuseUndrainedAsync(old.Spec, cancellationToken);
        else
            await new ReleaseRecord(environment, change.Inputs.Kubernetes).BeginAsync(cancellationToken);

        if (change.Inputs.Spec.Claims.IsEmpty)
            return;
        await GrowAsync(change, cancellationToken);
        if (ServerPvc.From(change.Inputs) is { } pvc)
            await _keeper.EnsureAsync(change.Urn, pvc, change.IsNew, cancellationToken);
    }

    /// <summary>The PVCs of pods that weren't drained are kept or deleted with the Drain.</summary>
    protected override async Task RemoveAsync(
        Urn urn, SpecInputs<VolumesSpec> inputs, CancellationToken cancellationToken)
    {
        if (ServerPvc.From(inputs) is { } pvc)
        {
            await _keeper.RemoveAsync(urn, pvc, cancellationToken);
            return;
        }

        await KubernetesFailures.ExplainAsync(inputs.Spec.Where, "The pods or PVCs couldn't be deleted", async () =>
        {
            await new PodKeeper(environment, log, inputs).RemoveAsync(urn, cancellationToken);
            await new PvcKeeper(environment, log).DeleteReleasedAsync(urn, inputs.Kubernetes, cancellationToken);
        });
    }

    protected override async Task<PropertyBag> CheckAsync(
        CheckRequest request, SpecInputs<VolumesSpec>? inputs, List<CheckFailure> failures,
        CancellationToken cancellationToken)
    {
        var old = request.OldInputs;
        var declared = request.NewInputs;
        // With --continue-on-error, a Drain that has failed has no outputs. A failed check ends the whole run.
        if (declared.Find(SpecJson.InputName) is null)
        {
            failures.Clear();
            var refusal = PodDeletion.FailedDrainRefusal(KubernetesSettings.In(declared)?.Deployment ?? "");
            failures.Add(new CheckFailure("", $"{refusal}"));
        }

        if (inputs is null || inputs.Spec.Claims.IsEmpty || PropertyValues.Changes(old, declared).Count == 0)
            return declared;
        var before = PropertyValues.SameNamespace(old, declared) ? Read(old)?.Spec : null;
        failures.AddRange(await PlanAsync(request.Urn, inputs, before, cancellationToken));
        return declared;
    }

    private async Task<IEnumerable<CheckFailure>> PlanAsync(
        Urn urn, SpecInputs<VolumesSpec> inputs, VolumesSpec? old, CancellationToken cancellationToken)
    {
        var isChanged = old is not null && inputs.Spec.Differs(old);
        var refusals = await environment.AskAsync(
            Timeouts.Preview, deadline => RefusalsAsync(urn, inputs, old, deadline),
            why => isChanged
                ? log.UncheckedAsync(urn, "its PVCs", why)
                : _growth.ReportUncheckedAsync(urn, inputs.Spec, why),
            cancellationToken);
        // Some changes can be refused without the cluster, for example a smaller size.
        refusals ??= [.. ExpansionPlan.Create(inputs.Spec, old, new VolumeFacts([], Classes: null)).Refusals];

        return refusals.Select(refusal => new CheckFailure("", $"{refusal}"));
    }

    private async Task<List<Diagnostic>> RefusalsAsync(
        Urn urn, SpecInputs<VolumesSpec> inputs, VolumesSpec? old, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        var plan = await VolumeGrowth.PlanAsync(client, inputs.Spec, old, cancellationToken);
        var missingPermissions = plan.IsEmpty ? [] : await client.MissingPermissionsAsync(
            plan.ReplacesStatefulSet, cancellationToken);
        List<Diagnostic> refusals = [.. plan.Refusals, .. missingPermissions];
        if (await CheckNodesAsync(inputs, plan, cancellationToken) is { } needsNode)
            refusals.Add(needsNode);
        if (refusals.Count == 0)
            await _growth.ReportAsync(urn, inputs, plan);
        return refusals;
    }

    private async Task GrowAsync(Change<SpecInputs<VolumesSpec>> change, CancellationToken cancellationToken)
    {
        var urn = change.Urn;
        var inputs = change.Inputs;
        var old = change.OldInputs?.Spec;
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        ExpansionPlan plan;
        try
        {
            plan = await VolumeGrowth.PlanAsync(client, inputs.Spec, old, cancellationToken);
        }
        catch (KubeException exception) when (exception.IsForbidden && (old is null || !inputs.Spec.Differs(old)))
        {
            // The permission to read PVCs is only needed when the declared volumes change.
            await _growth.ReportUncheckedAsync(urn, inputs.Spec, FailureReason.From(exception));
            return;
        }
        if (!plan.Refusals.IsEmpty)
            throw new DiagnosticException(plan.Refusals);
        if (await CheckNodesAsync(inputs, plan, cancellationToken) is { } needsNode)
            throw new DiagnosticException(needsNode);
        await _growth.RunAsync(change, client, plan, cancellationToken);
    }

    /// <summary>The refusal to grow the volumes of absent pods; null if no such pod mounts a declared PVC.</summary>
    private async Task<Diagnostic?> CheckNodesAsync(
        SpecInputs<VolumesSpec> inputs, ExpansionPlan plan, CancellationToken cancellationToken)
    {
        if (plan.IsEmpty)
            return null;

        var spec = inputs.Spec;
        var pvcs = spec.Claims.SelectMany(spec.NamesOf).ToHashSet();
        var absent = await new NodeGuard(environment, inputs.Kubernetes, spec.Where).FindAsync(cancellationToken);
        var needed = absent.Where(pod => pvcs.Overlaps(pod.Pvcs)).ToList();
        return needed.Count == 0 ? null : needed.Refusal(spec.Where, "A volume only grows while its node works.");
    }
}
