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
