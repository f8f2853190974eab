using System.Collections.Immutable;
using RedisInfra.Contract.Placement;

namespace RedisInfra.Model.Placement;

/// <summary>What a <see cref="PodGroup"/> suffers when a node or zone fails.</summary>
/// <param name="Reason">A clause whose subject is the node or zone: "it has 2 of 3 masters".</param>
/// <param name="Pods">The pods in the node or zone that the group can't do without, taken together.</param>
public sealed record Outage(
    FailureDomain Domain, FailureOutcome Outcome, string Reason, ImmutableArray<PlacedPod> Pods);
