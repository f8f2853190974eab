namespace RedisInfra.Model.Sentinel.Failover;

/// <summary>What the agent of a member does next. It only ever changes its own server.</summary>
public enum MemberStep
{
    /// <summary>Nothing: the member has its place in the set.</summary>
    Stay,

    /// <summary>Nothing: something else has to happen first.</summary>
    Wait,

    /// <summary>Makes it a replica of <see cref="MemberDecision.Other"/>, with a new connection.</summary>
    Follow,

    /// <summary>Lets Sentinels promote it and change its role.</summary>
    Join,

    /// <summary>Makes it a replica of nobody, as at its start. Sentinels can't change that.</summary>
    Detach,

    /// <summary>Writes <see cref="MemberDecision.Term"/> beside its data.</summary>
    NoteTerm,

    /// <summary>Tells the others that it is about to make itself the master, and asks them once more.</summary>
    Stand,

    /// <summary>Makes it the master of <see cref="MemberDecision.Term"/>.</summary>
    Promote,

    /// <summary>Keeps Sentinels from promoting it.</summary>
    Decline,

    /// <summary>
    /// Sends FAILOVER: Redis pauses writes until <see cref="MemberDecision.Other"/> has all of them, becomes its
    /// replica, and only then promotes it.
    /// </summary>
    HandOver,

    /// <summary>Ends a FAILOVER that is stuck. It is the master again.</summary>
    AbortHandover,

    /// <summary>Lets the kubelet stop the server.</summary>
    Stop,
}
