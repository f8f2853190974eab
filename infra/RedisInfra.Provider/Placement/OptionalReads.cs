using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Placement;

/// <summary>Reads Nodes and PersistentVolumes, whose RBAC permissions are optional.</summary>
internal static class OptionalReads
{
    /// <summary>All nodes; null without the RBAC permission.</summary>
    public static async Task<NodeList?> ReadNodesAsync(
        this IKubeClient client, CancellationToken cancellationToken)
    {
        try
        {
            return new NodeList(await client.ListAsync<V1Node>(null, cancellationToken));
        }
        catch (KubeException exception) when (exception.IsForbidden)
        {
            return null;
        }
    }

    /// <summary>The PersistentVolumes by the names of their PVCs; none without the RBAC permission.</summary>
    public static async Task<Dictionary<string, V1PersistentVolume>> ReadVolumesAsync(
        this IKubeClient client, CancellationToken cancellationToken)
    {
        try
        {
            var volumes = await client.ListAsync<V1PersistentVolume>(null, cancellationToken);
            var pvcs = await client.ListAsync<V1PersistentVolumeClaim>(null, cancellationToken);
            return pvcs
                .Join(volumes, pvc => pvc.Spec?.VolumeName, volume => volume.Name(), (pvc, volume) => (pvc, volume))
                .ToDictionary(bound => bound.pvc.Name(), bound => bound.volume);
        }
        catch (KubeException exception) when (exception.IsForbidden)
        {
            return [];
        }
    }
}
