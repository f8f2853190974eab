using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Storage;

/// <summary>
/// redisinfra:index:VolumeExpansion: grows the claims of a workload before the workload changes. The check reports what
/// will be done, or why it can't be done.
/// </summary>
internal sealed class VolumeExpansionResource(
    ProviderEnvironment environment, EngineLog log, OpenVolumes openVolumes)
    : Resource<Components.VolumeExpansion, VolumeExpansionInputs>
{
    private readonly VolumeGrowth _growth = new(environment, log);

    protected override async Task<PropertyBag> CheckAsync(
        CheckRequest request, VolumeExpansionInputs? inputs, List<CheckFailure> failures,
        CancellationToken cancellationToken)
    {
        var (old, declared) = (request.OldInputs, request.NewInputs);
        if (inputs is null || PropertyValues.Changes(old, declared).Count == 0)
            return declared;
        var before = PropertyValues.SameNamespace(old, declared) ? Read(old) : null;
        failures.AddRange(await PlanAsync(request.Urn, inputs, before, cancellationToken));
        return declared;
    }

    private async Task<IEnumerable<CheckFailure>> PlanAsync(
        Urn urn, VolumeExpansionInputs inputs, VolumeExpansionInputs? old, CancellationToken cancellationToken)
    {
        var refusals = await environment.AskAsync(
            Timeouts.Preview, token => RefusalsAsync(urn, inputs, old, token),
            why => old is not null && inputs.Differs(old) ? log.UncheckedAsync(urn, new Unchecked("its PVCs", why))
                : _growth.UnaskedAsync(urn, inputs, why),
            cancellationToken);
        refusals ??= [.. ExpansionPlan.Of(inputs, old, new VolumeFacts()).Refusals.Select(one => one.ToString())];
        return refusals.Select(refusal => new CheckFailure("", refusal));
    }

    private async Task<List<string>> RefusalsAsync(
        Urn urn, VolumeExpansionInputs inputs, VolumeExpansionInputs? old, CancellationToken cancellationToken)
    {
        await using var claims = await openVolumes(inputs.Kubernetes, cancellationToken);
        var plan = await VolumeGrowth.PlanAsync(claims, inputs, old, cancellationToken);
        var rights = plan.IsEmpty ? [] : await claims.MissingRightsAsync(plan.LetsGo, cancellationToken);
        List<string> refusals = [.. plan.Refusals.Select(refusal => refusal.ToString()), .. rights];
        if (refusals.Count == 0)
            await _growth.TellAsync(urn, inputs, plan);
        return refusals;
    }

    protected override async Task RunAsync(Change<VolumeExpansionInputs> change, CancellationToken cancellationToken)
    {
        var (urn, inputs, old) = (change.Urn, change.Inputs, change.Old);
        await using var claims = await openVolumes(inputs.Kubernetes, cancellationToken);
        ExpansionPlan plan;
        try
        {
            plan = await VolumeGrowth.PlanAsync(claims, inputs, old, cancellationToken);
        }
        catch (KubeException exception) when (exception.IsForbidden && (old is null || !inputs.Differs(old)))
        {
            // Without another size, the right to read claims isn't needed.
            await _growth.UnaskedAsync(urn, inputs, exception.Message);
            return;
        }
        if (!plan.Refusals.IsEmpty)
            throw new DiagnosticException(plan.Refusals);
        await _growth.RunAsync(change, claims, plan, cancellationToken);
    }
}
