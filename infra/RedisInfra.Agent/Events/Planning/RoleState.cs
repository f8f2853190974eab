namespace RedisInfra.Agent.Events.Planning;

/// <summary>The role in which an agent has last seen its server. It survives a restart of the agent.</summary>
/// <param name="Role">The role.</param>
/// <param name="Master">The host of the other member that was the master then; null if none is known.</param>
public sealed record RoleState(ServingRole Role, string? Master = null)
{
    /// <summary>When the agent first saw the server in this role; null before the server's first role.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>How often this replica of a Redis Cluster had asked a master for a switchover.</summary>
    public long SwitchoverRequests { get; init; }
}
