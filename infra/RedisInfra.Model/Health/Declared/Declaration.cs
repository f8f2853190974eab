using System.Collections.Immutable;

namespace RedisInfra.Model.Health.Declared;

/// <summary>The Kubernetes objects of a deployment, including the objects of its nested components.</summary>
public sealed record Declaration(ImmutableArray<DeclaredObject> Objects)
{
    /// <summary>The name of the input of the Preflight that holds the declaration.</summary>
    public const string InputName = "declaration";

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
        return new([.. Objects.Where(declared => declared.Kind != Kinds.Service || staying.Contains(declared.Name))]);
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

    public Declaration With(IEnumerable<DeclaredObject> added) => new([.. Objects, .. added]);
}
