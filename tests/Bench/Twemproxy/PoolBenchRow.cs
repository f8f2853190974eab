using System.Globalization;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Bench.Twemproxy;

/// <summary>One measured step of <see cref="PoolBench"/>. A value that doesn't apply to the step is null.</summary>
internal sealed record PoolBenchRow(string Step)
{
    /// <summary>The step with which growing is compared.</summary>
    public const string Peer = "plain MIGRATE";

    public TimeSpan Elapsed { get; init; }

    /// <summary>The most memory that this process has held until the end of the step.</summary>
    public long? PeakBytes { get; init; }

    /// <summary>The connections that the servers have accepted, including those from other servers.</summary>
    public long Connections { get; init; }

    /// <summary>The lines of a preview.</summary>
    public IReadOnlyList<string> Plan { get; init; } = [];

    public long? MovedKeys { get; init; }

    /// <summary>The part of the time in which keys were copied.</summary>
    public TimeSpan? CopyTime { get; init; }

    /// <summary>The time for which writers waited.</summary>
    public TimeSpan? Pause { get; init; }

    public RingBenchLap? Clients { get; init; }

    /// <summary>Keys that didn't have their last acknowledged value through the new proxy afterwards.</summary>
    public long Wrong { get; init; }

    /// <summary>Keys at a server where the new ring doesn't look for them.</summary>
    public long Misplaced { get; init; }

    /// <summary>Whether no key was lost, stale or at a wrong server.</summary>
    public bool IsWell => Wrong == 0 && Misplaced == 0 && (Clients?.Stale ?? 0) == 0;

    /// <inheritdoc/>
    public override string ToString()
    {
        List<string> parts = [$"{Step}: {Seconds(Elapsed)}", Amounts.Count(Connections, "connection")];
        if (PeakBytes is { } peak)
            parts.Add($"peak memory {Amounts.Bytes(peak)}");
        if (CopyTime is { } copyTime)
            parts.Add($"copying took {Seconds(copyTime)}");
        if (Pause is { } pause)
            parts.Add($"writers waited {Amounts.Count((long)pause.TotalMilliseconds)} ms");
        if (MovedKeys is { } moved)
            parts.Add($"{Amounts.Count(moved, "key")} moved, {Wrong} wrong, {Misplaced} misplaced");
        if (Clients is not null)
            parts.Add($"writes {Clients}");
        return string.Join(", ", parts) + string.Concat(Plan.Select(line => $"\n    {line}"));
    }

    private static string Seconds(TimeSpan time) =>
        string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.00} s");
}
