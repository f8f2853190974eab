using System.Collections.Immutable;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Storage;

/// <summary>The cluster's objects that matter to a VolumeExpansion.</summary>
internal sealed record VolumeFacts
{
    /// <summary>The PVCs of the declared pods that are there.</summary>
    public ImmutableArray<VolumeClaim> Claims { get; init; } = [];

    /// <summary>The storage classes; null when we may not see them.</summary>
    public IReadOnlyList<VolumeClass>? Classes { get; init; }

    public VolumeClaim? Find(string name) => Claims.FirstOrDefault(claim => claim.Name == name);

    public VolumeClass? ClassOf(VolumeClaim claim) => Classes?.FirstOrDefault(item => item.Name == claim.StorageClass);
}
