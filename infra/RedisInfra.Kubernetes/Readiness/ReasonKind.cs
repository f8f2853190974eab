namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Kinds of reasons why something isn't ready.</summary>
public enum ReasonKind
{
    /// <summary>An image can't be pulled.</summary>
    ImagePull,

    /// <summary>An image's name can't be read.</summary>
    ImageName,

    /// <summary>A container ends again and again.</summary>
    CrashLoop,

    /// <summary>A container can't be created: a Secret or ConfigMap, or a key in it, is missing.</summary>
    ContainerConfig,

    /// <summary>A volume can't be mounted.</summary>
    Volume,

    /// <summary>No node takes the pod.</summary>
    Unschedulable,

    /// <summary>A PVC gets no volume: no such storage class, or no volume that fits.</summary>
    Pvc,

    /// <summary>Pods are refused: quota, limit ranges, pod security, a webhook.</summary>
    Refused,

    /// <summary>A probe fails. The program may still be starting or loading.</summary>
    Probe,

    /// <summary>The pod's node isn't ready, and nothing replaces the pod soon.</summary>
    NodeDown,

    /// <summary>A permanent failure: of a pod or a Job.</summary>
    Failed,
}
