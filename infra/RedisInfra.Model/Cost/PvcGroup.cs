using System.Collections.Immutable;

namespace RedisInfra.Model.Cost;

/// <summary>The PVCs that the servers of a deployment, or of one of its pools, have for the same volume.</summary>
/// <param name="Name">Identifies the group within its deployment. It stays the same when servers come and go.</param>
/// <param name="Pvcs">The names of the PVCs.</param>
/// <param name="IsRetained">Whether the PVC of a removed server is kept.</param>
public sealed record PvcGroup(string Name, ImmutableArray<string> Pvcs, bool IsRetained)
{
    /// <summary>The size of each PVC; null if it isn't known yet.</summary>
    public long? Bytes { get; init; }

    public Totals Totals => Totals.OfPvcs(Pvcs.Length, Bytes);
}
