using RedisInfra.Contract.Memory;

namespace RedisInfra.Components;

/// <summary>The alerts for the memory guard. A server without the guard has no metrics.</summary>
internal static class MemoryGuardAlerts
{
    private const string Advice =
        "Increase resources.memory, lower maxMemoryPercent, or add shards. redisinfra status shows what the guard did.";

    public static IEnumerable<AlertRule> Create(string name, string ns)
    {
        var series = MetricsSource.AgentSeries(name, ns);
        yield return new(
            "RedisWritersSlowed", $"rate({GuardMetrics.SlowedSeconds}{series}[15m]) > 0.1", "5m", AlertSeverity.Warning,
            "The memory guard of pod {{ $labels.pod }} slows writers {{ $value | humanizePercentage }} of the time",
            $"The server comes close to its memory limit, usually while it saves. {Advice}");
        yield return new(
            "RedisSavesGivenUp", $"increase({GuardMetrics.SavesGivenUp}{series}[15m]) > 2", "0m", AlertSeverity.Warning,
            "The memory guard of pod {{ $labels.pod }} gives up saves again and again",
            $"Snapshots, rewrites of the AOF, syncs and backups are late. {Advice}");
    }
}
