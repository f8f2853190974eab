namespace RedisInfra.Contract.Placement;

/// <summary>What an agent tells the coordinator about its member.</summary>
/// <param name="View">A digest of the roles and slots of all members, as this member knows them.</param>
/// <param name="ReadyFor">How long the member has been ready, and a current copy, without a break.</param>
internal sealed record AgentRoleReport(RoleReport Role, string View, TimeSpan ReadyFor)
{
    /// <summary>Whether the pod is about to stop.</summary>
    public bool IsLeaving { get; init; }

    /// <summary>Whether the member has a hold that hasn't expired, or a client that counts as a hold.</summary>
    public bool IsHeld { get; init; }
}
