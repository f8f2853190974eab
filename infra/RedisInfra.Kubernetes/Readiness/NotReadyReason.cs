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

    /// <summary>Whether the reason isn't worth waiting for, although reasons of its kind usually are.</summary>
    internal bool IsFinal { get; init; }

    /// <summary>Whether the pod waits for a node, a disk or an image, which can take a cloud many minutes.</summary>
    internal bool IsRetried =>
        !IsFinal && Kind is ReasonKind.Unschedulable or ReasonKind.Pvc or ReasonKind.Volume or ReasonKind.ImagePull;

    /// <inheritdoc/>
    public override string ToString() => $"{About}: {Message}";
}
