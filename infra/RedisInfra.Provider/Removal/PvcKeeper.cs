using k8s.Models;
using Pulumi;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Removal;

/// <summary>Keeps or deletes the PVCs of StatefulSets as declared. A PVC is only deleted after a release.</summary>
internal sealed class PvcKeeper(ProviderEnvironment environment, EngineLog log)
{
    /// <summary>Releases drained pods, and their PVCs if the declaration that has removed them asks for that.</summary>
    public async Task ReleaseAsync(
        KubernetesSettings settings, IReadOnlyList<string> pods, CancellationToken cancellationToken)
    {
        if (pods.Count == 0)
            return;
        var pvcs = settings.KeepsPvcs ? [] : await ListAsync(settings, cancellationToken);
        var entries = pods.Select(
            pod => PodReleases.Release(pod, pvcs.Where(pvc => pvc.EndsWith($"-{pod}", StringComparison.Ordinal))));
        await new ReleaseRecord(environment, settings).ChangeAsync(entries, cancellationToken);
    }

    /// <summary>
    /// Deletes the released PVCs of drained pods that are gone, and that no StatefulSet creates again.
    /// </summary>
    public async Task DeleteReleasedAsync(Urn urn, KubernetesSettings settings, CancellationToken cancellationToken)
    {
        var record = new ReleaseRecord(environment, settings);
        var releases = await record.ReadAsync(cancellationToken);
        var waiting = releases.Drained.Where(pod => pod.Value.Length > 0).ToList();
        if (waiting.Count == 0)
            return;

        var client = await environment.OpenKubernetes(settings, cancellationToken);
        var sets = await client.ListAsync<V1StatefulSet>(null, cancellationToken);
        var pods = await client.ListAsync<V1Pod>(null, cancellationToken);
        var running = pods.Where(pod => !pod.IsTerminating()).Select(pod => pod.Name());
        var gone = waiting.ExceptBy(running.Concat(sets.SelectMany(set => set.PodNames())), pod => pod.Key).ToList();
        if (gone.Count == 0)
            return;

        var pvcs = gone.SelectMany(pod => pod.Value).Order(StringComparer.Ordinal).ToList();
        await DeleteAsync(settings, pvcs, cancellationToken);
        await record.ChangeAsync(gone.Select(pod => PodReleases.Release(pod.Key, pvcs: [])), cancellationToken);
        await log.InfoAsync(
            urn, $"deletes {pvcs.Count} PVC(s) of members that left, as declared: {NameRanges.List(pvcs)}");
    }

    /// <summary>Keeps or deletes all PVCs of the cluster, set, pool or ensemble that is deleted.</summary>
    /// <param name="whose">Its name in messages.</param>
    /// <param name="pods">Its pods with data.</param>
    public async Task EndAsync(
        Urn urn, string whose, IEnumerable<string> pods, KubernetesSettings? settings,
        CancellationToken cancellationToken)
    {
        if (settings?.PvcSelector is not { } selector)
            return;
        var listCommand = $"kubectl get pvc -n {settings.Namespace} -l {selector}";
        try
        {
            var pvcs = await ListAsync(settings, cancellationToken);
            if (pvcs.Count == 0)
                return;
            if (await FindReasonToKeepAsync(settings, pods, cancellationToken) is { } reason)
            {
                await log.InfoAsync(urn,
                    $"keeps {pvcs.Count} PVC(s) of {whose} with their data, because {reason}: "
                    + $"{NameRanges.List(pvcs)}. To list them: {listCommand}. {DestructiveAdvice.DeleteKeptData()}");
                return;
            }

            await DeleteAsync(settings, pvcs, cancellationToken);
            await log.InfoAsync(urn,
                $"deletes {pvcs.Count} PVC(s) with their data, as declared: {NameRanges.List(pvcs)}");
        }
        catch (Exception exception)
            when (settings.KeepsPvcs && MissingAnswers.GaveNoAnswer(exception, cancellationToken))
        {
            await log.WarnAsync(urn, $"the PVCs of {whose} are kept, but can't be listed: "
                + $"{exception.Message}. To see them: {listCommand}");
        }
    }

    /// <summary>Why the PVCs of these pods outlive the resource that is deleted; null if they don't.</summary>
    public async Task<string?> FindReasonToKeepAsync(
        KubernetesSettings settings, IEnumerable<string> pods, CancellationToken cancellationToken)
    {
        if (settings.KeepsPvcs)
            return "the retention policy is Retain";

        var record = new ReleaseRecord(environment, settings);
        var releases = await record.ReadAsync(cancellationToken);
        // The drain of a pool releases the pods of a shard that is a Sentinel set.
        var areDrained = pods.Any() && pods.All(releases.Drained.ContainsKey);
        if (!areDrained && !await record.IsGroupRemovedAsync(releases, cancellationToken))
            return "the deployment isn't being removed";

        // A StatefulSet or Deployment that Pulumi was told to retain keeps its pods.
        var client = await environment.OpenKubernetes(settings, cancellationToken);
        var pvcs = await ListAsync(settings, cancellationToken);
        var running = (await client.ListAsync<V1Pod>(null, cancellationToken)).Where(pod => !pod.IsTerminating());
        var user = running.FirstOrDefault(pod => (pod.Spec?.Volumes ?? [])
            .Any(volume => pvcs.Contains(volume.PersistentVolumeClaim?.ClaimName ?? "")));
        return user is null ? null : $"the pod {user.Name()} still runs";
    }

    private async Task<List<string>> ListAsync(KubernetesSettings settings, CancellationToken cancellationToken)
    {
        if (settings.PvcSelector is not { } selector)
            return [];
        var client = await environment.OpenKubernetes(settings, cancellationToken);
        var found = await client.ListAsync("v1", Kinds.Pvc, selector, cancellationToken);
        return [.. found.Select(pvc => pvc.Name()).Order(StringComparer.Ordinal)];
    }

    private async Task DeleteAsync(KubernetesSettings settings, List<string> pvcs, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(settings, cancellationToken);
        foreach (var pvc in pvcs)
            await client.DeleteAsync("v1", Kinds.Pvc, settings.Namespace, pvc, null, cancellationToken);
    }
}
