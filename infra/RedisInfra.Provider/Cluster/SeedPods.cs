using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Components;
using RedisInfra.Kubernetes;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Cluster;

/// <summary>
/// Chooses the pods to which the clients' Service leads. A member that the others have forgotten can't tell a new
/// client where the slots are: it has been reset, or Redis has dropped the host names of all other members. Its pod
/// has to stay ready, because an update that takes the member back waits for that.
/// </summary>
internal static class SeedPods
{
    /// <summary>Takes these pods out of the Service, or puts them back.</summary>
    /// <remarks>Servers that aren't on Kubernetes have no client, and no Service.</remarks>
    public static async Task SetAsync(
        IKubeClient? client, IEnumerable<string> names, bool isSeed, CancellationToken cancellationToken)
    {
        if (client is null)
            return;

        var patch = new JsonObject
        {
            ["metadata"] = new JsonObject { ["labels"] = new JsonObject { [Labels.Seed] = ValueOf(isSeed) } },
        };
        foreach (var name in names.Intersect(await ListAsync(client, !isSeed, cancellationToken)))
            await client.PatchIfExistsAsync("Pod", null, name, patch, null, cancellationToken);
    }

    /// <summary>Whether one of these pods is out of the Service, as after a scale-in that was rolled back.</summary>
    public static async Task<bool> IsAnyLeftOutAsync(
        IKubeClient? client, IEnumerable<string> names, CancellationToken cancellationToken) =>
        client is not null && names.Intersect(await ListAsync(client, isSeed: false, cancellationToken)).Any();

    private static async Task<IEnumerable<string>> ListAsync(
        IKubeClient client, bool isSeed, CancellationToken cancellationToken)
    {
        var pods = await client.ListAsync<V1Pod>(null, $"{Labels.Seed}={ValueOf(isSeed)}", cancellationToken);
        return pods.Select(pod => pod.Name());
    }

    private static string ValueOf(bool isSeed) => isSeed ? "true" : "false";
}
