using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>When a <see cref="ReadinessWaiter"/> stops waiting.</summary>
public sealed record ReadinessOptions
{
    private static readonly TimeSpan s_pvcTimeout = TimeSpan.FromMinutes(5);

    /// <summary>The time for a pod to get its node, its disks and its images, and to become ready.</summary>
    public static TimeSpan DefaultTimeout { get; } = TimeSpan.FromMinutes(10);

    /// <value>
    /// The limit of the wait, which starts again with each further pod that is ready; default as in the official
    /// provider: 5 min for a PersistentVolumeClaim, 10 min for the rest.
    /// </value>
    public TimeSpan? Timeout { get; init; }

    /// <value>The time after which a reason that rarely disappears by itself ends the wait; default 60 s.</value>
    public TimeSpan Grace { get; init; } = TimeSpan.FromSeconds(60);

    /// <value>
    /// The grace period for reasons that never disappear by themselves, such as an invalid image name or a refusal by a
    /// policy; default 5 s.
    /// </value>
    public TimeSpan ShortGrace { get; init; } = TimeSpan.FromSeconds(5);

    /// <value>
    /// The grace period for what Kubernetes retries: nodes, disks and images. Null, the default, waits until the
    /// timeout. A Job needs it, because its timeout also covers its work.
    /// </value>
    public TimeSpan? StartTimeout { get; init; }

    /// <value>Whether an object that isn't ready has already done all that the caller needs; by default never.</value>
    public Func<JsonObject, bool> IsDone { get; init; } = _ => false;

    internal TimeSpan TimeoutOf(JsonObject target) =>
        Timeout ?? (target.Kind() == "PersistentVolumeClaim" ? s_pvcTimeout : DefaultTimeout);

    /// <summary>The grace period of a reason; null if the reason never ends the wait before the timeout.</summary>
    internal TimeSpan? GraceOf(NotReadyReason reason) => reason.Kind switch
    {
        ReasonKind.Failed => TimeSpan.Zero,
        ReasonKind.ImageName or ReasonKind.NodeDown => Min(ShortGrace, Grace),
        ReasonKind.Refused when IsFinal(reason.Message) => Min(ShortGrace, Grace),
        _ when reason.IsFinal => Min(ShortGrace, Grace),
        // A pull secret or a permission that was just created may take a moment to arrive.
        _ when reason.IsImageRefused => Grace,
        _ when reason.IsRetried => StartTimeout,
        // A Redis server isn't ready while it loads its data.
        ReasonKind.Probe => null,
        _ => Grace,
    };

    // Only these refusals are final. Others may be temporary: a new namespace has no ServiceAccount and no computed
    // quota yet.
    private static bool IsFinal(string message) =>
        message.Contains("exceeded quota", StringComparison.Ordinal)
        || message.Contains("violates PodSecurity", StringComparison.Ordinal)
        || message.Contains("must specify limits", StringComparison.Ordinal)
        || message.Contains("must specify memory", StringComparison.Ordinal)
        || message.Contains("unable to validate against any", StringComparison.Ordinal);

    private static TimeSpan Min(TimeSpan a, TimeSpan b) => a < b ? a : b;
}
