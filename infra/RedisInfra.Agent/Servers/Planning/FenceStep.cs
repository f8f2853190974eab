namespace RedisInfra.Agent.Servers.Planning;

/// <summary>What the agent of a member does with the fence of its server.</summary>
public enum FenceStep
{
    /// <summary>Nothing: a fenced server stays fenced, and any other server keeps taking writes.</summary>
    Keep,

    /// <summary>Makes the server refuse writes.</summary>
    Close,

    /// <summary>Lifts the fence, if there is one.</summary>
    Open,
}
