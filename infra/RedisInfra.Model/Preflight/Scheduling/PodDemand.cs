using System.Collections.Immutable;

namespace RedisInfra.Model.Preflight.Scheduling;

/// <summary>A declared pod of a workload.</summary>
public sealed record PodDemand(string Name)
{
    /// <summary>The pod as it runs now; null if it doesn't exist, or has no node yet.</summary>
    public PodOnNode? Current { get; init; }

    /// <summary>Whether the update replaces the pod with one that needs more room, or another kind of node.</summary>
    public bool IsReplaced { get; init; }

    /// <summary>The names of the nodes that can mount the pod's volumes; null if all nodes can.</summary>
    public ImmutableHashSet<string>? VolumeNodes { get; init; }

    /// <summary>Whether the scheduler has to find a node for the pod.</summary>
    public bool NeedsRoom => Current is null || IsReplaced;
}
