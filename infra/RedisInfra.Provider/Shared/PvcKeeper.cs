using Pulumi;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Shared;

/// <summary>Keeps or deletes PVCs, as declared, when a cluster or a set is deleted or members leave it.</summary>
internal sealed class PvcKeeper(ProviderEnvironment environment, EngineLog log)
{
    /// <summary>
    /// Deletes the PVCs of members that have left, if the declaration asks for that. PVCs that are kept belong to
    /// members that were drained.
    /// </summary>
    public async Task RemoveLeftAsync<TSpec>(Change<TopologyInputs<TSpec>> change, CancellationToken cancellationToken)
        where TSpec : ITopologySpec<TSpec>
    {
        var kubernetes = change.Inputs.Kubernetes;
        var left = (change.OldInputs?.Spec.Pods ?? []).Except(change.Inputs.Spec.Pods).ToList();
        if (left.Count == 0 || kubernetes is not { PvcSelector: { } selector, KeepsPvcs: false } settings)
            return;
        var client = await environment.OpenKubernetes(settings, cancellationToken);
        var pvcs = (await ListNamesAsync(client, Kinds.Pvc, selector, cancellationToken))
            .Where(pvc => left.Any(member => pvc.EndsWith($"-{member}", StringComparison.Ordinal))).ToList();
        if (pvcs.Count == 0)
            return;
        foreach (var pvc in pvcs)
            await client.DeleteAsync("v1", Kinds.Pvc, settings.Namespace, pvc, null, cancellationToken);
        await log.InfoAsync(change.Urn, $"deletes {pvcs.Count} PVC(s) of members that left, as declared; Kubernetes "
            + $"removes them when their pods are gone: {NameRanges.List(pvcs)}");
    }

    /// <summary>
    /// Keeps or deletes the PVCs of all members when the deployment that <paramref name="whose"/> names is deleted. The
    /// calling resource is created before the StatefulSets, and so is deleted after them. If a StatefulSet still
    /// exists, only the calling resource is being replaced or deleted, and the PVCs stay.
    /// </summary>
    public async Task EndAsync(
        Urn urn, string whose, KubernetesSettings? settings, CancellationToken cancellationToken)
    {
        if (settings?.PvcSelector is not { } selector)
            return;
        try
        {
            var client = await environment.OpenKubernetes(settings, cancellationToken);
            if (await ListNamesAsync(client, Kinds.StatefulSet, selector, cancellationToken) is [var workload, ..])
            {
                // Pulumi doesn't wait for the deletion of a StatefulSet that had absent pods in the last update.
                if (!settings.KeepsPvcs)
                    await log.InfoAsync(urn, $"keeps the PVCs of {whose}, because StatefulSet {workload} still exists");
                return;
            }

            var pvcs = await ListNamesAsync(client, Kinds.Pvc, selector, cancellationToken);
            if (pvcs.Count == 0)
                return;
            if (settings.KeepsPvcs)
            {
                await log.InfoAsync(urn,
                    $"keeps {pvcs.Count} PVC(s) of {whose} with their data, because "
                    + $"they are declared to outlive it: {NameRanges.List(pvcs)}. To list them: "
                    + $"kubectl get pvc -n {settings.Namespace} -l {selector}. {DestructiveAdvice.DeleteKeptData()}");
                return;
            }
            foreach (var pvc in pvcs)
                await client.DeleteAsync("v1", Kinds.Pvc, settings.Namespace, pvc, null, cancellationToken);
            await log.InfoAsync(urn,
                $"deletes {pvcs.Count} PVC(s) with their data, as declared: {NameRanges.List(pvcs)}");
        }
        catch (Exception exception)
            when (settings.KeepsPvcs && MissingAnswers.GaveNoAnswer(exception, cancellationToken))
        {
            await log.WarnAsync(urn, $"the PVCs of {whose} are kept, but can't be listed: "
                + $"{exception.Message}. To see them: kubectl get pvc -n {settings.Namespace} -l {selector}");
        }
    }

    private static async Task<List<string>> ListNamesAsync(
        IKubeClient client, string kind, string selector, CancellationToken cancellationToken)
    {
        var found = await client.ListAsync(Kinds.ApiVersionOf(kind), kind, selector, cancellationToken);
        return [.. found.Select(item => item.Name()).Order(StringComparer.Ordinal)];
    }
}
