namespace RedisInfra.Kubernetes.Readiness;

/// <summary>One reason why something isn't ready.</summary>
/// <param name="Kind">The kind of reason.</param>
/// <param name="About">The name of the pod, PVC or workload it is about.</param>
/// <param name="Message">The reason as a sentence without its full stop, with what the cluster said.</param>
/// <param name="Container">The container, if the reason is about one.</param>
public sealed record NotReadyReason(ReasonKind Kind, string About, string Message, string? Container = null)
{
    /// <summary>The beginning of a progress message that gives a reason.</summary>
    public const string ProgressPrefix = "waiting for ";

    /// <summary>Whether the registry has answered that it doesn't know the image, or denies access to it.</summary>
    public bool IsImageRefused { get; init; }

    /// <summary>Whether the reason isn't worth waiting for, although reasons of its kind usually are.</summary>
    internal bool IsFinal { get; init; }

    /// <summary>Whether the pod waits for a node, a disk or an image, which can take a cloud many minutes.</summary>
    internal bool IsRetried =>
        !IsFinal && Kind is ReasonKind.Unschedulable or ReasonKind.Pvc or ReasonKind.Volume or ReasonKind.ImagePull;

    /// <inheritdoc/>
    public override string ToString() => $"{About}: {Message}";
}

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
