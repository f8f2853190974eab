using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Storage;

/// <summary>The requests that growing the PVCs of a namespace needs.</summary>
internal static class PvcRequests
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_deleteTimeout = TimeSpan.FromMinutes(5);

    /// <summary>The PVCs with these names that exist.</summary>
    public static async Task<IReadOnlyList<ObservedPvc>> FindPvcsAsync(
        this IKubeClient client, IReadOnlyCollection<string> names, CancellationToken cancellationToken)
    {
        var pvcs = await client.ListAsync<V1PersistentVolumeClaim>(null, null, cancellationToken);
        return [.. pvcs.Where(pvc => names.Contains(pvc.Name())).Select(Read)];
    }

    /// <summary>The missing permissions to grow PVCs and to replace a StatefulSet.</summary>
    public static async Task<IEnumerable<Diagnostic>> MissingPermissionsAsync(
        this IKubeClient client, bool replacesSet, CancellationToken cancellationToken)
    {
        List<AccessQuestion> needs = [new("patch", "persistentvolumeclaims")];
        if (replacesSet)
            needs.Add(new("delete", "statefulsets", "apps"));
        var isAllowed = await Concurrently.SelectAsync(needs, need => client.CanIAsync(need, cancellationToken));
        return needs.Where((_, index) => !isAllowed[index]).Select(need => KubernetesErrors.MissingPermission.At(
            $"namespace \"{client.Context.Namespace}\"",
            $"The user of context \"{client.Context.Name}\" may not {need.Verb} {need.Resource}."));
    }

    public static Task GrowPvcAsync(
        this IKubeClient client, string pvc, string size, CancellationToken cancellationToken)
    {
        var resources = new JsonObject { ["requests"] = new JsonObject { ["storage"] = size } };
        var patch = new JsonObject { ["spec"] = new JsonObject { ["resources"] = resources } };
        return client.PatchIfExistsAsync("PersistentVolumeClaim", null, pvc, patch, null, cancellationToken);
    }

    /// <summary>Deletes a StatefulSet, if it exists, and orphans its pods. Returns when it is gone.</summary>
    public static async Task DeleteKeepingPodsAsync(
        this IKubeClient client, string statefulSet, CancellationToken cancellationToken)
    {
        var options = new DeleteOptions { PropagationPolicy = "Orphan" };
        if (!await client.DeleteAsync("apps/v1", "StatefulSet", null, statefulSet, options, cancellationToken))
            return;
        var wait = new Wait(
            $"the StatefulSet {statefulSet} to be deleted without its pods", s_deleteTimeout, s_pause, client.Time);
        while (await client.GetAsync("apps/v1", "StatefulSet", null, statefulSet, cancellationToken) is not null)
            await wait.PauseAsync(cancellationToken);
    }

    private static ObservedPvc Read(V1PersistentVolumeClaim pvc)
    {
        var conditions = (pvc.Status?.Conditions ?? []).Where(condition => condition.Status == "True").ToList();
        var descriptions = conditions.Select(condition => $"{condition.Type} {condition.Message}".TrimEnd());
        return new ObservedPvc(
            pvc.Name(), pvc.Spec?.StorageClassName ?? "", IsBound: pvc.Status?.Phase == "Bound",
            Requested: SizeIn(pvc.Spec?.Resources?.Requests), Capacity: SizeIn(pvc.Status?.Capacity),
            IsResizePending: conditions.Any(condition => condition.Type == "FileSystemResizePending"),
            Conditions: string.Join("; ", descriptions));
    }

    private static string SizeIn(IDictionary<string, ResourceQuantity>? resources) =>
        resources.Find("storage")?.ToString() ?? "";
}
