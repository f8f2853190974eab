using System.Collections.Immutable;

namespace RedisInfra.Components;

/// <summary>The dashboard panels for Sentinels.</summary>
internal static class SentinelPanels
{
    private const string Pod = "{{pod}}";

    /// <param name="series">The PromQL selector of their metrics.</param>
    public static ImmutableArray<Panel> Create(string series) =>
    [
        new("Answering Sentinels", "short", ($"sum(redis_up{series})", "answering")),
        new("Sentinels that reach the master", "short",
            ($"sum by (master_address) (redis_sentinel_master_status{series})", "{{master_address}}")),
        new("Sentinels and replicas that each Sentinel reaches", "short",
            ($"redis_sentinel_master_ok_sentinels{series}", Pod + " Sentinels"),
            ($"redis_sentinel_master_ok_slaves{series}", Pod + " replicas")),
    ];
}
