using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Agent.Sentinel.Planning;

/// <summary>A step of a Sentinel's agent, and the reason for it.</summary>
/// <param name="Sender">The Sentinel in whose name the hello message is sent; null for steps without a message.</param>
/// <param name="Term">The term that the hello message announces; null for steps without a message.</param>
public sealed record SentinelDecision(
    SentinelStep Step, string Reason, SentinelAddress? Sender = null, Term? Term = null);
