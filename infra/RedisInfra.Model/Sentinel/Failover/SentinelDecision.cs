namespace RedisInfra.Model.Sentinel.Failover;

/// <summary>A step of a Sentinel's agent, and the reason for it.</summary>
/// <param name="Sender">The other Sentinel that the step needs.</param>
/// <param name="Term">The term that the step needs.</param>
public sealed record SentinelDecision(
    SentinelStep Step, string Reason, SentinelAddress? Sender = null, Term? Term = null);
