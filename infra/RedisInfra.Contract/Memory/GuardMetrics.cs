namespace RedisInfra.Contract.Memory;

/// <summary>
/// The names of the memory guard's metrics, which agents publish and which alerts and dashboards use.
/// </summary>
public static class GuardMetrics
{
    public const string Used = $"{Prefix}used_bytes";
    public const string Threshold = $"{Prefix}threshold_bytes";
    public const string Limit = $"{Prefix}limit_bytes";
    public const string SlowedSeconds = $"{Prefix}slowed_seconds_total";
    public const string SavesGivenUp = $"{Prefix}saves_given_up_total";
    public const string Defragmentations = $"{Prefix}defragmentations_total";

    private const string Prefix = "redisinfra_memory_guard_";
}
