using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Agent.Sentinel.Planning;

/// <summary>A step of a member's agent, and the reason for it.</summary>
/// <param name="Reason">The reason for the step. It stays the same while the agent waits for the same thing.</param>
public sealed record MemberDecision(MemberStep Step, string Reason)
{
    /// <summary>The host of the member to replicate or to switch over to; null for other steps.</summary>
    public string? Other { get; init; }

    /// <summary>The term to record, or the term of the promotion; null for other steps.</summary>
    public Term? Term { get; init; }

    /// <summary>Creates the decision to wait.</summary>
    public static MemberDecision Hold(string reason) => new(MemberStep.Wait, reason);
}
