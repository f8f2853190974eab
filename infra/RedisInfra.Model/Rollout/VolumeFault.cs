using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Rollout;

/// <summary>
/// The reason why a pod wouldn't get its files back after a restart. Neither a replica nor consent allows that
/// restart: the new pod may not start at all, and the same mistake usually hits the PVCs of all copies.
/// </summary>
/// <param name="Kind">What has happened.</param>
/// <param name="Pvc">The name of the PVC.</param>
/// <param name="Volume">The name of the PersistentVolume that the pod uses; null if it is gone or unknown.</param>
public sealed record VolumeFault(VolumeFaultKind Kind, string Pvc, string? Volume = null)
{
    private const string RetainPatch = """{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}""";

    /// <summary>Up to this number, each fault gets its own refusal, with the command for its volume.</summary>
    private const int MaxRefusals = 3;

    private string Description => Kind switch
    {
        VolumeFaultKind.PvcTerminating => $"PVC {Pvc} is being deleted",
        VolumeFaultKind.PvcMissing => $"PVC {Pvc} no longer exists",
        VolumeFaultKind.PvcReplaced => $"PVC {Pvc} was deleted and created again while the pod was running",
        VolumeFaultKind.VolumeTerminating => $"PersistentVolume {Volume} of PVC {Pvc} is being deleted",
        _ => $"the PersistentVolume of PVC {Pvc} no longer exists",
    };

    private string Rescue
    {
        get
        {
            var keep = Volume is null ? "" : $"Keep the volume with kubectl patch pv {Volume} -p '{RetainPatch}'. ";
            return $"Leave the pod running, and don't drain its node. {keep}Save the data and repair the PVC as "
                + Docs.Link("docs/runbooks/volumes.md#a-deleted-pvc describes");
        }
    }

    /// <summary>The finding while the pod runs, which says how to save its data.</summary>
    /// <param name="pod">The pod that has mounted the volume.</param>
    public Diagnostic Warning(string pod) =>
        HealthErrors.VolumeDeleted.At(pod, $"The pod runs, but {Description}.", remedy: $"{Rescue}.");

    /// <summary>The refusal to restart a pod, which says how to save its data.</summary>
    /// <param name="pod">The pod that has mounted the volume.</param>
    public Diagnostic Refusal(string pod) => HealthErrors.VolumeDeleted.At(
        pod, $"The pod has to restart, and {Description}.", remedy: $"{Rescue}, then run up again.");

    /// <summary>The refusals to restart pods. Many faults have the same cause, so they share one refusal.</summary>
    /// <param name="subject">The deployment in messages.</param>
    /// <param name="found">The faults, each with a pod that has mounted the volume.</param>
    public static IEnumerable<Diagnostic> Refusals(string subject, IReadOnlyList<(string Pod, VolumeFault Fault)> found)
    {
        if (found.Count <= MaxRefusals)
            return found.Select(entry => entry.Fault.Refusal(entry.Pod));

        var rows = Excerpt.Block(found.Select(entry => $"{entry.Pod}: {entry.Fault.Description}"));
        var keep = found.All(entry => entry.Fault.Volume is null)
            ? ""
            : $"Keep each volume with kubectl patch pv NAME -p '{RetainPatch}'; kubectl get pvc shows the names. ";
        var refusal = HealthErrors.VolumeDeleted.At(
            subject, $"Pods have to restart, and wouldn't get {Amounts.Count(found.Count, "volume")} back:{rows}",
            remedy: $"Leave the pods running, and don't drain their nodes. {keep}Save the data and repair the PVCs "
                + "as docs/runbooks/volumes.md#a-deleted-pvc describes, then run up again.");
        return [refusal];
    }
}

/// <summary>What has happened to a volume since a pod has mounted it.</summary>
public enum VolumeFaultKind
{
    /// <summary>The PVC is Terminating. Kubernetes removes it as soon as no pod uses it.</summary>
    PvcTerminating,

    /// <summary>The PVC is gone, because somebody has removed its finalizer.</summary>
    PvcMissing,

    /// <summary>The PVC was deleted and created again, so it may lead to another volume.</summary>
    PvcReplaced,

    /// <summary>The PersistentVolume is Terminating. CSI drivers don't attach such a volume again.</summary>
    VolumeTerminating,

    /// <summary>The PersistentVolume is gone.</summary>
    VolumeMissing,
}
