using System.Collections.Immutable;
using RedisInfra.Contract.Placement;

namespace RedisInfra.Model.Placement;

/// <summary>
/// The answer to "what if this fails?" for a whole deployment. It names a node, a zone, or both if that node is the
/// only one in the zone with pods of the deployment.
/// </summary>
/// <param name="Reason">As <see cref="Outage.Reason"/>; null if the deployment goes on.</param>
public sealed record Prediction(string? Node, string? Zone, FailureOutcome Outcome, string? Reason)
{
    /// <summary>"node node-a", "zone zone-a", or "node node-a (zone zone-a)".</summary>
    public string Subject => (Node, Zone) switch
    {
        (null, _) => $"zone {Zone}",
        (_, null) => $"node {Node}",
        _ => $"node {Node} (zone {Zone})",
    };

    /// <summary>The answer as a sentence.</summary>
    public override string ToString() => Outcome switch
    {
        FailureOutcome.GoesOn => $"If {Subject} fails, the deployment goes on.",
        FailureOutcome.Stops => $"If {Subject} fails, the deployment stops: {Reason}.",
        FailureOutcome.DataUnavailable =>
            $"If {Subject} fails, data is unavailable until its pods run again: {Reason}.",
        _ => $"If {Subject} fails, data is lost: {Reason}.",
    };
}

/// <summary>What a <see cref="PodGroup"/> suffers when a node or zone fails.</summary>
/// <param name="Reason">A clause whose subject is the node or zone: "it has 2 of 3 masters".</param>
/// <param name="Pods">The pods in the node or zone that the group can't do without, taken together.</param>
public sealed record Outage(
    FailureDomain Domain, FailureOutcome Outcome, string Reason, ImmutableArray<PlacedPod> Pods);

/// <summary>What the failure of a node or zone does to a deployment if no person acts. The worst comes last.</summary>
public enum FailureOutcome
{
    /// <summary>All keys can be read and written, at the latest after a failover.</summary>
    GoesOn,

    /// <summary>Clients get errors until the pods run again, although other pods have a copy of all data.</summary>
    Stops,

    /// <summary>All copies of some data are on the volumes of the failed pods, and unavailable meanwhile.</summary>
    DataUnavailable,

    /// <summary>All copies of some data are ephemeral, and lost with the failed pods.</summary>
    LosesData,
}
