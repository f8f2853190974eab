using System.Collections.Immutable;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Storage;

/// <summary>The Kubernetes objects that an ExpansionPlan is made from.</summary>
internal sealed record VolumeFacts
{
    /// <summary>The existing PVCs of the declared pods.</summary>
    public ImmutableArray<ObservedPvc> Pvcs { get; init; } = [];

    /// <summary>The storage classes; null if they weren't read, for example without the RBAC permission.</summary>
    public IReadOnlyList<StorageClassFact>? Classes { get; init; }

    public ObservedPvc? Find(string name) => Pvcs.FirstOrDefault(pvc => pvc.Name == name);

    public StorageClassFact? ClassOf(ObservedPvc pvc) =>
        Classes?.FirstOrDefault(item => item.Name == pvc.StorageClass);
}
