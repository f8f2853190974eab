using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Storage;

/// <summary>Reads the PVCs and PersistentVolumes of a pod, for <see cref="MountedVolumes"/>.</summary>
internal static class VolumeFaults
{
    /// <summary>The reasons why the pod wouldn't get its files back after a restart.</summary>
    /// <exception cref="KubeException">A PVC can't be read.</exception>
    public static async Task<IReadOnlyList<VolumeFault>> FindAsync(
        IKubernetesObjects objects, JsonObject pod, CancellationToken cancellationToken)
    {
        var faults = new List<VolumeFault>();
        foreach (var name in MountedVolumes.ClaimNames(pod))
        {
            var claim = await objects.GetAsync(
                new("v1", "PersistentVolumeClaim", pod.Namespace()!, name, ""), cancellationToken);
            var volume = await ReadVolumeAsync(objects, claim, cancellationToken);
            if (MountedVolumes.FindFault(pod, name, claim, volume) is { } fault)
                faults.Add(fault);
        }

        return faults;
    }

    private static async Task<JsonObject?> ReadVolumeAsync(
        IKubernetesObjects objects, JsonObject? claim, CancellationToken cancellationToken)
    {
        if (MountedVolumes.VolumeName(claim) is not { } name)
            return null;
        try
        {
            return await objects.GetAsync(new("v1", "PersistentVolume", "", name, ""), cancellationToken);
        }
        catch (KubeException exception) when (exception.IsForbidden)
        {
            // Many users only have permissions in their namespace. No restart deletes a volume whose PVC stays.
            return null;
        }
    }
}
