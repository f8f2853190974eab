using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Pods.Planning;
using RedisInfra.Contract.Memory;

namespace RedisInfra.Agent.Memory;

/// <summary>What the memory guard has done since the agent started, for status and for Prometheus.</summary>
internal sealed record GuardRecord
{
    /// <summary>The guard acts up to 50 times a second, which would be too many samples for an hour.</summary>
    private static readonly TimeSpan s_sampleInterval = TimeSpan.FromSeconds(10);

    /// <summary>The memory in use at the last measurement, in bytes.</summary>
    public long Used { get; init; }

    public long SlowedMs { get; init; }

    public long SavesGivenUp { get; init; }

    public long Defragmentations { get; init; }

    private DateTimeOffset SampledAt { get; init; }

    private RecentCount RecentSlowedMs { get; init; } = new(GuardReport.Window);

    private RecentCount RecentSavesGivenUp { get; init; } = new(GuardReport.Window);

    private RecentCount RecentDefragmentations { get; init; } = new(GuardReport.Window);

    /// <summary>Notes when the counters have grown, so that old actions leave the report.</summary>
    public GuardRecord Sample(DateTimeOffset now) => (now - SampledAt).Duration() < s_sampleInterval ? this : this with
    {
        SampledAt = now,
        RecentSlowedMs = RecentSlowedMs.Add(SlowedMs, now),
        RecentSavesGivenUp = RecentSavesGivenUp.Add(SavesGivenUp, now),
        RecentDefragmentations = RecentDefragmentations.Add(Defragmentations, now),
    };

    public GuardReport Report(DateTimeOffset now) => new()
    {
        SlowedMs = RecentSlowedMs.Count(SlowedMs, now),
        SavesGivenUp = RecentSavesGivenUp.Count(SavesGivenUp, now),
        Defragmentations = RecentDefragmentations.Count(Defragmentations, now),
    };

    /// <summary>The metrics in the text format of Prometheus.</summary>
    public string Metrics(GuardLimits limits)
    {
        (string Name, double Value, string Help)[] metrics =
        [
            (GuardMetrics.Used, Used, "The memory of the server and its child that the kernel can't reclaim."),
            (GuardMetrics.Threshold, limits.Threshold, "The memory above which writers are slowed."),
            (GuardMetrics.Limit, limits.Limit, "The memory limit of the server's container."),
            (GuardMetrics.SlowedSeconds, SlowedMs / 1000.0, "The time during which writers were slowed."),
            (GuardMetrics.SavesGivenUp, SavesGivenUp, "The saves and syncs that were given up."),
            (GuardMetrics.Defragmentations, Defragmentations, "The defragmentations that have begun."),
        ];
        return string.Concat(metrics.Select(metric => MetricsText.Single(metric.Name, metric.Value, metric.Help)));
    }
}
