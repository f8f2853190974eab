using System.Collections.Immutable;

namespace RedisInfra.Model.Preflight.Scheduling;

/// <summary>What the declared pods of a StatefulSet or a Deployment need of the nodes.</summary>
/// <param name="Requests">What each new pod requests, with all its containers.</param>
/// <param name="Nodes">The names of the nodes that accept the pods now.</param>
public sealed record WorkloadDemand(Room Requests, ImmutableArray<PodDemand> Pods, ImmutableHashSet<string> Nodes)
{
    public ImmutableArray<SpreadRule> Spreads { get; init; } = [];

    /// <summary>Whether an old pod only stops after its replacement has started.</summary>
    public bool Surges { get; init; }
}
