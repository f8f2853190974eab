using System.Collections.Immutable;

namespace RedisInfra.Model.Storage;

/// <summary>The pods and the PVCs of a workload with data.</summary>
/// <param name="Workload">The name of the StatefulSet, or of the single server.</param>
/// <param name="Pods">The pods of the StatefulSet, each with a PVC from each template.</param>
/// <param name="Claims">The PVC templates, which may be none, or the PVC of the single server.</param>
public sealed record VolumesSpec(string Workload, ImmutableArray<string> Pods, ImmutableArray<DeclaredPvc> Claims)
{
    /// <summary>The labels of a single server's PVC. An existing PVC must have them.</summary>
    public IReadOnlyDictionary<string, string>? Labels { get; init; }

    /// <summary>The label selector of the StatefulSet's pods; null for the PVC of a single server.</summary>
    public string? Selector { get; init; }

    /// <summary>The name of the deployment, if a successor could take it over; null for ZooKeeper.</summary>
    public string? Redis { get; init; }

    /// <summary>Whether a StatefulSet creates the PVCs. Otherwise the provider does.</summary>
    public bool HasSet => Labels is null;

    /// <summary>The PVCs in messages.</summary>
    public string Where => $"volumes of \"{Workload}\"";

    /// <summary>The names of a template's PVCs, or of the PVC itself.</summary>
    public IEnumerable<string> NamesOf(DeclaredPvc pvc) =>
        HasSet ? Pods.Select(pod => $"{pvc.Name}-{pod}") : [pvc.Name];

    /// <summary>The template or PVC with this name; null if there is none.</summary>
    public DeclaredPvc? Find(string name) => Claims.FirstOrDefault(pvc => pvc.Name == name);

    /// <summary>
    /// Whether <paramref name="old"/> has other sizes or classes. This must be true exactly when the Kubernetes
    /// provider replaces the StatefulSet, so the components write each size in only one way.
    /// </summary>
    public bool Differs(VolumesSpec old) =>
        Claims.Any(pvc => old.Find(pvc.Name) is { } previous && previous != pvc);
}

/// <summary>A PVC template of a StatefulSet, or the PVC of a single server.</summary>
/// <param name="Name">The name of the template or the PVC.</param>
/// <param name="Size">A Kubernetes quantity such as 10Gi.</param>
/// <param name="StorageClass">The storage class; null for the default class.</param>
public sealed record DeclaredPvc(string Name, string Size, string? StorageClass);
