namespace RedisInfra.Model.Rollout;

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
