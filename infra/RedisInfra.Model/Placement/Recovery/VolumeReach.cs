using System.Collections.Immutable;

namespace RedisInfra.Model.Placement.Recovery;

/// <summary>The node affinity of a PersistentVolume.</summary>
/// <param name="Nodes">The nodes that can mount the volume.</param>
/// <param name="IsPinned">
/// Whether the volume is a part of its only node. A zonal volume isn't pinned, even if its zone has a single node.
/// </param>
public sealed record VolumeReach(ImmutableArray<string> Nodes, bool IsPinned);
