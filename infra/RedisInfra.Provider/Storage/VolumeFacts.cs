using System.Collections.Immutable;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Storage;

/// <summary>The Kubernetes objects that an ExpansionPlan is made from.</summary>
/// <param name="Pvcs">The existing PVCs of the declared pods.</param>
/// <param name="Classes">The storage classes; null if they weren't read, for example without the permission.</param>
internal sealed record VolumeFacts(IReadOnlyList<ObservedPvc> Pvcs, IReadOnlyList<StorageClassFact>? Classes)
{
    public ObservedPvc? Find(string name) => Pvcs.FirstOrDefault(pvc => pvc.Name == name);

    public StorageClassFact? ClassOf(ObservedPvc pvc) =>
        Classes?.FirstOrDefault(item => item.Name == pvc.StorageClass);
}
