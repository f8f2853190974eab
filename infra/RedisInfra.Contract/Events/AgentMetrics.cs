namespace RedisInfra.Contract.Events;

/// <summary>The names of the Prometheus metrics that every agent has.</summary>
public static class AgentMetrics
{
    public const string Role = $"{Prefix}role";
    public const string RoleChanges = $"{Prefix}role_changes_total";
    public const string Failovers = $"{Prefix}failovers_total";
    public const string Switchovers = $"{Prefix}switchovers_total";
    public const string LastFailover = $"{Prefix}last_failover_timestamp_seconds";
    public const string AwaitsMaster = $"{Prefix}awaits_master";
    public const string Decisions = $"{Prefix}decisions_total";

    private const string Prefix = "redisinfra_agent_";
}
