using System.Globalization;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cost;

/// <summary>One amount of <see cref="Totals"/>, and how tables and sentences show it.</summary>
/// <param name="Heading">The heading of its column.</param>
/// <param name="Unit">The words after the amount in a sentence.</param>
public sealed record Measure(string Heading, string Unit, Func<Totals, long?> Read, Func<long, string> Format)
{
    /// <summary>All measures, in the order in which they are shown.</summary>
    public static IReadOnlyList<Measure> All { get; } =
    [
        Count("pod", totals => totals.Pods),
        Count("shard", totals => totals.Shards),
        new("room for data", "for data", totals => totals.DataBytes, Amounts.Bytes),
        new("CPU", "CPU", totals => totals.Millicores, Cores),
        new("memory", "of memory", totals => totals.MemoryBytes, Amounts.Bytes),
        Count("PVC", totals => totals.Pvcs),
        new("size of PVCs", "in PVCs", totals => totals.PvcBytes, Amounts.Bytes),
        Count("NFS volume", totals => totals.NfsVolumes),
    ];

    /// <summary>The words after the amount 1.</summary>
    public string UnitOfOne { get; private init; } = Unit;

    private static Measure Count(string noun, Func<Totals, long?> read) =>
        new($"{noun}s", $"{noun}s", read, Amounts.Count) { UnitOfOne = noun };

    private static string Cores(long millicores) =>
        (millicores / 1000m).ToString("0.###", CultureInfo.InvariantCulture);
}
