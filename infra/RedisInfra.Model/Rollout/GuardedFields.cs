using System.Globalization;

namespace RedisInfra.Model.Rollout;

/// <summary>
/// The fields of a workload of servers by which Kubernetes deletes pods without asking RedisInfra. Pure.
/// </summary>
/// <param name="Annotations">The annotations of the workload; null if it has none.</param>
/// <param name="Replicas">Its size.</param>
/// <param name="Strategy">The type of its update strategy.</param>
public sealed record GuardedFields(IReadOnlyDictionary<string, string>? Annotations, int Replicas, string? Strategy)
{
    /// <summary>The annotation with the size that RedisInfra has given the workload.</summary>
    public const string SizeKey = "redisinfra.io/size";

    /// <summary>The annotation that tells Pulumi what becomes of the pods when it deletes the workload.</summary>
    public const string PropagationKey = "pulumi.com/deletionPropagationPolicy";

    /// <summary>The value of <see cref="PropagationKey"/> with which the pods keep running.</summary>
    public const string Orphan = "orphan";

    /// <summary>False for the Deployment of a standalone server.</summary>
    public bool IsStatefulSet { get; init; } = true;

    /// <summary>The ordinal of a StatefulSet's first pod.</summary>
    public int FirstOrdinal { get; init; }

    /// <summary>The annotations of the pods, which have their memory budget; null if they aren't checked.</summary>
    public IReadOnlyDictionary<string, string>? PodAnnotations { get; init; }

    /// <summary>The paths of the fields that aren't as RedisInfra declares them.</summary>
    public IEnumerable<string> FindTransformed()
    {
        var size = Annotations?.GetValueOrDefault(SizeKey);
        var hasData = Annotations?.ContainsKey(DurabilityAnnotation.Key) is true;
        var keepsPods = Annotations?.GetValueOrDefault(PropagationKey) == Orphan;
        if (size is null || !hasData || (IsStatefulSet && !keepsPods))
            yield return "metadata.annotations";
        if (size is not null && size != Replicas.ToString(CultureInfo.InvariantCulture))
            yield return "spec.replicas";
        if (PodAnnotations?.ContainsKey(TemplateAnnotation.FilesKey) is false)
            yield return "spec.template.metadata.annotations";
        if (FirstOrdinal != 0)
            yield return "spec.ordinals";
        if (IsStatefulSet && Strategy != "OnDelete")
            yield return "spec.updateStrategy";
        if (!IsStatefulSet && Strategy != "Recreate")
            yield return "spec.strategy";
    }
}
