using System.Collections.Concurrent;
using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes;

/// <summary>The kinds that the cluster serves, read once for each group version.</summary>
internal sealed class Discovery(Func<string, CancellationToken, Task<JsonObject?>> get)
{
    private readonly ConcurrentDictionary<string, Task<IReadOnlyList<KubeResource>>> _versions = new();

    /// <summary>The kind in exactly this version; null when the cluster doesn't serve it.</summary>
    public async Task<KubeResource?> FindAsync(string apiVersion, string kind, CancellationToken cancellationToken)
    {
        // Asks again after a miss: a CustomResourceDefinition may have been created since.
        var known = _versions.ContainsKey(apiVersion);
        var found = await FindInKindsAsync();
        if (found is null && known)
        {
            _versions.TryRemove(apiVersion, out _);
            found = await FindInKindsAsync();
        }

        return found;

        async Task<KubeResource?> FindInKindsAsync() =>
            (await KindsAsync(apiVersion, cancellationToken)).FirstOrDefault(resource => resource.Kind == kind);
    }

    /// <summary>
    /// Every version of the group that serves the kind, in the order in which the API server lists them (preferred
    /// first).
    /// </summary>
    public async Task<IReadOnlyList<string>> ServedVersionsAsync(
        string group, string kind, CancellationToken cancellationToken)
    {
        if (group.Length == 0)
            return await FindAsync("v1", kind, cancellationToken) is null ? [] : ["v1"];

        var groups = await get("apis", cancellationToken);
        var entry = (groups?["groups"] as JsonArray ?? []).OfType<JsonObject>()
            .FirstOrDefault(item => (string?)item["name"] == group);
        var served = new List<string>();
        foreach (var version in (entry?["versions"] as JsonArray ?? []).OfType<JsonObject>())
        {
            var apiVersion = (string)version["groupVersion"]!;
            if (await FindAsync(apiVersion, kind, cancellationToken) is not null)
                served.Add(apiVersion);
        }

        return served;
    }

    private async Task<IReadOnlyList<KubeResource>> KindsAsync(string apiVersion, CancellationToken cancellationToken)
    {
        var loading = _versions.GetOrAdd(apiVersion, version => LoadAsync(version, cancellationToken));
        try
        {
            return await loading.WaitAsync(cancellationToken);
        }
        catch when (loading.IsFaulted || loading.IsCanceled)
        {
            _versions.TryRemove(KeyValuePair.Create(apiVersion, loading));
            if (loading.IsCanceled && !cancellationToken.IsCancellationRequested)
            {
                return await LoadAsync(apiVersion, cancellationToken); // another caller cancelled the shared request
            }

            throw;
        }
    }

    private async Task<IReadOnlyList<KubeResource>> LoadAsync(string apiVersion, CancellationToken cancellationToken)
    {
        var list = await get((apiVersion.Contains('/') ? "apis/" : "api/") + apiVersion, cancellationToken);
        return [.. (list?["resources"] as JsonArray ?? []).OfType<JsonObject>()
            .Where(resource => !((string)resource["name"]!).Contains('/')) // subresources
            .Select(resource => new KubeResource(
                apiVersion, (string)resource["kind"]!, (string)resource["name"]!,
                (bool?)resource["namespaced"] ?? false))];
    }
}
