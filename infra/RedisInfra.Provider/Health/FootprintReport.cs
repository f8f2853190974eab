using k8s.Models;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Cost;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Health;

/// <summary>
/// Reports how an update alters what a deployment costs and holds. That is part of a check, because the preview of a
/// resource needs all its inputs, and a first preview may not know the namespace.
/// </summary>
internal sealed class FootprintReport(ProviderEnvironment environment, EngineLog log)
{
    /// <returns>The new inputs, with the record of the PVCs that are kept.</returns>
    public async Task<PropertyBag> WriteAsync(CheckRequest request, CancellationToken cancellationToken)
    {
        var inputs = request.NewInputs.Remove(KeptPvc.InputName);
        if (inputs.Read<Footprint>(Footprint.InputName) is not { } declared)
            return inputs;

        var kept = await FindKeptPvcsAsync(request.OldInputs, cancellationToken);
        var change = new FootprintChange(request.OldInputs.Read<Footprint>(Footprint.InputName), declared, kept);
        if (change.HasChanges)
            await log.InfoAsync(request.Urn, $"{change}");
        return change.ToRecord is [] ? inputs : inputs.Add(KeptPvc.InputName, InputValues.Write(change.ToRecord));
    }

    /// <summary>Users delete kept PVCs by hand. If the PVCs can't be listed, all recorded ones still count.</summary>
    private async Task<KeptPvc[]> FindKeptPvcsAsync(PropertyBag oldInputs, CancellationToken cancellationToken)
    {
        var recorded = oldInputs.Read<KeptPvc[]>(KeptPvc.InputName) ?? [];
        if (recorded is [] || KubernetesSettings.In(oldInputs) is not { } settings)
            return recorded;

        // The Preflight reports a Kubernetes cluster that doesn't answer.
        var pvcs = await environment.AskAsync(
            settings, Timeouts.Read, (client, deadline) => client.ListAsync<V1PersistentVolumeClaim>(null, deadline),
            cancellationToken);
        return pvcs is null ? recorded : [.. recorded.IntersectBy(pvcs.Select(pvc => pvc.Name()), kept => kept.Name)];
    }
}
