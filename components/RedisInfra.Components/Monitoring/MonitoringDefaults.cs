namespace RedisInfra.Components;

/// <summary>The defaults and limits of <see cref="RedisMonitoringArgs"/>.</summary>
internal static class MonitoringDefaults
{
    /// <summary>The port of exporters: the default of redis_exporter.</summary>
    public const int Port = 9121;

    public const string PortName = "metrics";

    public const string AgentPortName = "agent-metrics";

    public const int MinMemoryMebibytes = 16;

    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);
    public static readonly TimeSpan MinInterval = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The maximum is 2 min, because Prometheus drops a series after 5 min, and rates over 5 min need two values.
    /// </summary>
    public static readonly TimeSpan MaxInterval = TimeSpan.FromMinutes(2);
}
