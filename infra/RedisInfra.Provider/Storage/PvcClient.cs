using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Storage;

/// <summary>PVCs, through the Kubernetes API.</summary>
internal sealed class PvcClient : IPvcClient
{
    private const string PvcKind = "PersistentVolumeClaim";
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_deleteTimeout = TimeSpan.FromMinutes(5);
    private readonly KubeClient _client;

    private PvcClient(KubeClient client) => _client = client;

    public static async Task<IPvcClient> OpenAsync(
        KubernetesSettings settings, CancellationToken cancellationToken) => new PvcClient(
        await KubeClient.ShareAsync(settings.Target, cancellationToken));

    public async Task<IReadOnlyList<ObservedPvc>> FindAsync(
        IReadOnlyCollection<string> names, CancellationToken cancellationToken)
    {
        var pvcs = await _client.ListAsync<V1PersistentVolumeClaim>(null, null, cancellationToken);
        return [.. pvcs.Where(pvc => names.Contains(pvc.Name())).Select(Read)];
    }

    public async Task<IReadOnlyList<StorageClassFact>?> ClassesAsync(CancellationToken cancellationToken)
    {
        try
        {
            var classes = await _client.ListAsync<V1StorageClass>("", null, cancellationToken);
            return [.. classes.Select(StorageClassFact.From)];
        }
        catch (KubeException exception) when (exception.IsForbidden)
        {
            return null;
        }
    }

    public async Task<IReadOnlyList<string>> MissingPermissionsAsync(bool letsGo, CancellationToken cancellationToken)
    {
        List<AccessQuestion> needs = [new("patch", "persistentvolumeclaims")];
        if (letsGo)
            needs.Add(new("delete", "statefulsets", "apps"));
        var missing = await _client.CheckPermissionsAsync(needs, cancellationToken);
        return [.. missing.Select(finding => finding.ToString())];
    }

    public Task GrowAsync(string pvc, string size, CancellationToken cancellationToken) => _client.PatchAsync(
        "v1", PvcKind, null, pvc,
        new JsonObject
        {
            ["spec"] = new JsonObject
            {
                ["resources"] = new JsonObject { ["requests"] = new JsonObject { ["storage"] = size } },
            },
        },
        null, cancellationToken);

    public async Task DeleteKeepingPodsAsync(string statefulSet, CancellationToken cancellationToken)
    {
        var options = new DeleteOptions { PropagationPolicy = "Orphan" };
        if (!await _client.DeleteAsync("apps/v1", "StatefulSet", null, statefulSet, options, cancellationToken))
            return;
        var wait = new Wait(
            $"the StatefulSet {statefulSet} to be deleted without its pods", s_deleteTimeout, s_pause, _client.Time);
        while (await _client.GetAsync("apps/v1", "StatefulSet", null, statefulSet, cancellationToken) is not null)
            await wait.PauseAsync(cancellationToken);
    }

    public ValueTask DisposeAsync() => _client.DisposeAsync();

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
