using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Placement;

namespace RedisInfra.Provider.Placement;

/// <summary>Reads Nodes and PersistentVolumes, whose RBAC permissions are optional.</summary>
internal static class OptionalReads
{
    /// <summary>All nodes; null without the RBAC permission.</summary>
    public static async Task<NodeList?> ReadNodesAsync(this IKubeClient client, CancellationToken cancellationToken) =>
        await client.ListIfAllowedAsync<V1Node>(null, cancellationToken) is { } nodes ? new NodeList(nodes) : null;

    /// <summary>The PersistentVolumes by the names of their PVCs; none without the RBAC permission.</summary>
    public static async Task<Dictionary<string, V1PersistentVolume>> ReadVolumesAsync(
        this IKubeClient client, CancellationToken cancellationToken)
    {
        if (await client.ListIfAllowedAsync<V1PersistentVolume>(null, cancellationToken) is not { } volumes)
            return [];

        var pvcs = await client.ListIfAllowedAsync<V1PersistentVolumeClaim>(null, cancellationToken) ?? [];
        return pvcs
            .Join(volumes, pvc => pvc.Spec?.VolumeName, volume => volume.Name(), (pvc, volume) => (pvc, volume))
            .ToDictionary(bound => bound.pvc.Name(), bound => bound.volume);
    }
}
