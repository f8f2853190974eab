namespace RedisInfra.Model.Sentinel.Failover;

/// <summary>A step of a member's agent, and the reason for it.</summary>
/// <param name="Reason">Why. It stays the same while the agent waits for the same thing.</param>
public sealed record MemberDecision(MemberStep Step, string Reason)
{
    /// <summary>The host of the other member that the step needs.</summary>
    public string? Other { get; init; }

    /// <summary>The term that the step needs.</summary>
    public Term? Term { get; init; }

    /// <summary>Nothing is done.</summary>
    public static MemberDecision Hold(string reason) => new(MemberStep.Wait, reason);
}
