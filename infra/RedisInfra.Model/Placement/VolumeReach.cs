using System.Collections.Immutable;

namespace RedisInfra.Model.Placement;

/// <summary>The node affinity of a PersistentVolume.</summary>
/// <param name="Nodes">The nodes that can mount the volume. A pinned volume may name a deleted Node.</param>
/// <param name="IsPinned">
/// Whether the volume is a part of its only node. A zonal volume isn't pinned, even if its zone has a single node.
/// </param>
public sealed record VolumeReach(ImmutableArray<string> Nodes, bool IsPinned)
{
    /// <summary>Whether the volume stays in one zone, whichever nodes are added.</summary>
    public bool IsZonal { get; init; }
}
