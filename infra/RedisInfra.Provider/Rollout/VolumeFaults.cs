using k8s.Models;
using RedisInfra.Contract.Rollout;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Provider.Rollout;

/// <summary>Reads the PVCs and PersistentVolumes of a pod, for <see cref="MountedVolumes"/>.</summary>
internal static class VolumeFaults
{
    /// <summary>The reasons why the pod wouldn't get its files back after a restart.</summary>
    /// <exception cref="KubeException">A PVC can't be read.</exception>
    public static async Task<IReadOnlyList<VolumeFault>> FindAsync(
        IKubeClient client, V1Pod pod, CancellationToken cancellationToken)
    {
        var faults = new List<VolumeFault>();
        foreach (var name in MountedVolumes.PvcNames(pod))
        {
            var pvc = await client.GetAsync<V1PersistentVolumeClaim>(pod.Namespace(), name, cancellationToken);
            var volume = await ReadVolumeAsync(client, pvc, cancellationToken);
            if (MountedVolumes.FindFault(pod, name, pvc, volume) is { } fault)
                faults.Add(fault);
        }

        return faults;
    }

    /// <summary>The refusals to end pods that wouldn't get their files back.</summary>
    public static async Task<IEnumerable<Risk>> FindRisksAsync(
        IKubeClient client, string subject, IEnumerable<V1Pod> pods, CancellationToken cancellationToken)
    {
        var found = await Concurrently.SelectAsync(
            pods,
            async pod => (Pod: pod.Name(), Faults: await FindAsync(client, pod, cancellationToken)));
        var faults = found
            .SelectMany(entry => entry.Faults, (entry, fault) => (entry.Pod, Fault: fault))
            .DistinctBy(entry => entry.Fault); // On NFS, all pods may share one PVC.
        return VolumeFault.Refusals(subject, [.. faults]).Select(refusal => new Risk(RiskKind.Outage, refusal));
    }

    private static async Task<V1PersistentVolume?> ReadVolumeAsync(
        IKubeClient client, V1PersistentVolumeClaim? pvc, CancellationToken cancellationToken)
    {
        if (pvc?.Spec?.VolumeName is not { } name)
            return null;
        try
        {
            return await client.GetAsync<V1PersistentVolume>("", name, cancellationToken);
        }
        catch (KubeException exception) when (exception.IsForbidden)
        {
            // Many users only have permissions in their namespace. No restart deletes a volume whose PVC stays.
            return null;
        }
    }
}
