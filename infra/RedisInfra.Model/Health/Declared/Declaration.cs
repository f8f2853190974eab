using System.Collections.Immutable;
using System.Text.Json.Serialization;
using RedisInfra.Model.Placement;

namespace RedisInfra.Model.Health.Declared;

/// <summary>The Kubernetes objects of a deployment, including the objects of its nested components.</summary>
public sealed record Declaration(ImmutableArray<DeclaredObject> Objects)
{
    /// <summary>The name of the input of the Preflight that holds the declaration.</summary>
    public const string InputName = "declaration";

    /// <summary>Which pods stand in for each other. Without it, their placement isn't judged.</summary>
    public Redundancy? Redundancy { get; init; }

    /// <summary>Whether clients can only connect with TLS.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool RequiresTls { get; init; }

    /// <summary>Whether monitoring is declared, but the NetworkPolicy lets nobody read the metrics.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasClosedMetrics { get; init; }

    /// <summary>The name that the record of a restore would have, for each pool; null without Redis.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Restores { get; init; }

    /// <summary>The pools, each of which can be removed while the deployment stays; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Groups { get; init; }

    /// <summary>Whether all workloads are scaled to zero, and all CronJobs are suspended.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsStopped { get; init; }

    /// <summary>How long commands wait for a pod to become ready; null for the default.</summary>
    public TimeSpan? StartTimeout { get; init; }

    /// <summary>The PVCs of a stopped deployment's servers. Null if the deployment runs: its pods name them.</summary>
    public IReadOnlyList<string>? StoppedPvcs { get; init; }

    /// <summary>The names in UnsupportedConfig, without their values; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? UnsupportedDirectives { get; init; }

    /// <summary>The StatefulSets and Deployments.</summary>
    public IEnumerable<DeclaredObject> Workloads =>
        Objects.Where(declared => declared.Kind is Kinds.StatefulSet or Kinds.Deployment);

    public IEnumerable<DeclaredObject> OfKind(string kind) => Objects.Where(declared => declared.Kind == kind);

    /// <summary>Whether one of the StatefulSets is declared with a pod of this name.</summary>
    public bool HasPod(string pod) => Workloads.Any(workload => workload.PodNames.Contains(pod));

    /// <summary>
    /// Leaves out the Services that an update to <paramref name="target"/> keeps for another deployment, or deletes.
    /// The update doesn't switch them back, so they may lead anywhere.
    /// </summary>
    public Declaration WithoutServicesGivenUpBy(Declaration target)
    {
        var staying = target.OfKind(Kinds.Service).Select(service => service.Name).ToHashSet();
        var objects = Objects.Where(declared => declared.Kind != Kinds.Service || staying.Contains(declared.Name));
        return this with { Objects = [.. objects] };
    }

    /// <summary>
    /// The Services that only <paramref name="target"/> has. Such a Service may exist already and lead to a successor,
    /// if it was kept until now. Aliases are left out, because a takeover switches them.
    /// </summary>
    public IEnumerable<DeclaredObject> ServicesAddedBy(Declaration target)
    {
        var known = OfKind(Kinds.Service).Select(service => service.Name).ToHashSet();
        return target.OfKind(Kinds.Service).Where(service => !service.IsAlias && !known.Contains(service.Name));
    }

    public Declaration With(IEnumerable<DeclaredObject> added) => this with { Objects = [.. Objects, .. added] };

    /// <summary>Whether <paramref name="other"/> has the same groups of pods, with the same sizes.</summary>
    public bool HasSameGroupsAs(Declaration other) =>
        (Redundancy?.Groups ?? []).SequenceEqual(other.Redundancy?.Groups ?? []);
}
