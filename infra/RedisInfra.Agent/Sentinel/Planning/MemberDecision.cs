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

/// <summary>What the agent of a member does next. An agent only ever changes its own server.</summary>
public enum MemberStep
{
    /// <summary>Nothing: the member has its role in the set.</summary>
    Stay,

    /// <summary>Nothing: something else has to happen first.</summary>
    Wait,

    /// <summary>Makes the member a replica of <see cref="MemberDecision.Other"/>, with a new connection.</summary>
    Follow,

    /// <summary>Lets Sentinels promote the member and change its role.</summary>
    Join,

    /// <summary>Makes the member a replica of nobody, as at its start. Sentinels can't change that.</summary>
    Detach,

    /// <summary>Writes <see cref="MemberDecision.Term"/> beside the member's data.</summary>
    RecordTerm,

    /// <summary>Tells the peers that the member is about to promote itself, and queries them once more.</summary>
    Campaign,

    /// <summary>Makes the member the master of <see cref="MemberDecision.Term"/>.</summary>
    Promote,

    /// <summary>Keeps Sentinels from promoting the member.</summary>
    Decline,

    /// <summary>
    /// Locks clients out, and sends FAILOVER: the master pauses writes until <see cref="MemberDecision.Other"/> has all
    /// of them, becomes a replica of that member, and only then promotes it.
    /// </summary>
    SwitchOver,

    /// <summary>Ends a FAILOVER that is stuck. The member is the master again.</summary>
    AbortSwitchover,

    /// <summary>Lets the kubelet stop the server.</summary>
    Stop,
}
