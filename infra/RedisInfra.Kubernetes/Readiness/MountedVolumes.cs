using System.Text.Json.Nodes;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Compares the data volumes that a pod has mounted with the PVCs that exist now. Pure.</summary>
public static class MountedVolumes
{
    /// <summary>The two times may come from different API servers.</summary>
    private static readonly TimeSpan s_clockSkew = TimeSpan.FromSeconds(2);

    /// <summary>
    /// The names of the PVCs with the pod's data. A pod without a node has mounted none, and a pod that is being
    /// deleted can't keep any.
    /// </summary>
    public static IEnumerable<string> ClaimNames(JsonObject pod)
    {
        if (pod.At("spec", "nodeName").Text() == "" || IsTerminating(pod))
            return [];
        return PodDiagnosis.DataVolumes(pod)
            .Select(volume => volume.At("persistentVolumeClaim", "claimName").Text())
            .Where(name => name != "");
    }

    /// <summary>The name of the PersistentVolume of a PVC; null if the PVC has none, or doesn't exist.</summary>
    public static string? VolumeName(JsonObject? claim) => (string?)claim.At("spec", "volumeName");

    /// <summary>The reason why the pod wouldn't get a volume back after a restart; null if there is none.</summary>
    /// <param name="pod">The pod.</param>
    /// <param name="claimName">One of its <see cref="ClaimNames"/>.</param>
    /// <param name="claim">The PVC with that name; null if there is none.</param>
    /// <param name="volume">The PersistentVolume of the PVC; null if there is none, or if it may not be read.</param>
    public static VolumeFault? FindFault(JsonObject pod, string claimName, JsonObject? claim, JsonObject? volume)
    {
        if (claim is null)
            return new(VolumeFaultKind.ClaimMissing, claimName);
        if (IsNewerThanMount(claim, pod))
            return new(VolumeFaultKind.ClaimReplaced, claimName);
        if (claim.At("status", "phase").Text() == "Lost")
            return new(VolumeFaultKind.VolumeMissing, claimName);
        if (IsTerminating(claim))
            return new(VolumeFaultKind.ClaimTerminating, claimName, VolumeName(claim));
        if (IsTerminating(volume))
            return new(VolumeFaultKind.VolumeTerminating, claimName, VolumeName(claim));
        return null;
    }

    /// <summary>A pod doesn't record the UIDs of its PVCs, but it only gets a node when all of them exist.</summary>
    private static bool IsNewerThanMount(JsonObject claim, JsonObject pod)
    {
        var createdAt = PodDiagnosis.Time(claim.At("metadata", "creationTimestamp"));
        var scheduledAt = PodDiagnosis.Time(pod.Condition("PodScheduled")?["lastTransitionTime"]);
        return createdAt - scheduledAt > s_clockSkew;
    }

    private static bool IsTerminating(JsonObject? value) => value.At("metadata", "deletionTimestamp") is not null;
}
