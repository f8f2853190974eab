using k8s.Models;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Compares the data volumes that a pod has mounted with the PVCs that exist now. Pure.</summary>
public static class MountedVolumes
{
    /// <summary>
    /// The tolerance for comparing a PVC's creation time with a pod's scheduling time, which may come from different
    /// API servers.
    /// </summary>
    private static readonly TimeSpan s_clockSkew = TimeSpan.FromSeconds(2);

    /// <summary>
    /// The names of the PVCs with the pod's data. Empty for an unscheduled pod, which has mounted nothing, and for a
    /// terminating pod, which can't keep its volumes.
    /// </summary>
    public static IEnumerable<string> PvcNames(V1Pod pod)
    {
        var hasMounts = !string.IsNullOrEmpty(pod.Spec?.NodeName) && !pod.IsTerminating();
        return hasMounts ? PodDiagnosis.DataPvcs(pod) : [];
    }

    /// <summary>The reason why the pod wouldn't get a volume back after a restart; null if there is none.</summary>
    /// <param name="pvcName">One of the pod's <see cref="PvcNames"/>.</param>
    /// <param name="pvc">The PVC with that name; null if there is none.</param>
    /// <param name="volume">The PersistentVolume of the PVC; null if there is none, or if it may not be read.</param>
    public static VolumeFault? FindFault(
        V1Pod pod, string pvcName, V1PersistentVolumeClaim? pvc, V1PersistentVolume? volume)
    {
        if (pvc is null)
            return new(VolumeFaultKind.PvcMissing, pvcName);
        if (IsNewerThanMount(pvc, pod))
            return new(VolumeFaultKind.PvcReplaced, pvcName);
        if (pvc.Status?.Phase == "Lost")
            return new(VolumeFaultKind.VolumeMissing, pvcName);
        if (pvc.IsTerminating())
            return new(VolumeFaultKind.PvcTerminating, pvcName, pvc.Spec?.VolumeName);
        if (volume is not null && volume.IsTerminating())
            return new(VolumeFaultKind.VolumeTerminating, pvcName, pvc.Spec?.VolumeName);
        return null;
    }

    /// <summary>
    /// Whether the PVC was created after the pod was scheduled, and so isn't the PVC that the pod has mounted. A pod
    /// doesn't record the UIDs of its PVCs, but is only scheduled when all of them exist.
    /// </summary>
    private static bool IsNewerThanMount(V1PersistentVolumeClaim pvc, V1Pod pod)
    {
        var scheduledAt = pod.Condition("PodScheduled")?.LastTransitionTime;
        return pvc.CreationTimestamp() - scheduledAt > s_clockSkew;
    }
}
