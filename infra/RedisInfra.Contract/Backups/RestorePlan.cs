using RedisInfra.Contract.Documents;

namespace RedisInfra.Contract.Backups;

/// <summary>A restore that can be done.</summary>
/// <param name="Summary">Such as "backup 20261225T180000Z-3f9a1c of shop/orders: 1,234 keys in 1.5 MiB".</param>
/// <param name="Time">The time that it is expected to take.</param>
/// <param name="ServerMemory">The bytes of memory that the temporary server needs; an estimate for plain files.</param>
public sealed record RestorePlan(string Summary, TimeSpan Time, long ServerMemory) : IDocument
{
    /// <summary>Slower than in docs/explanation/benchmarks.md, which has no network, replicas or AOF.</summary>
    private const double KeysPerSecond = 75_000;
    private const double BytesPerSecond = 20 << 20;

    /// <summary>The id of the backup; null for plain files.</summary>
    public string? Id { get; init; }

    /// <summary>The bytes of all files that the Job downloads.</summary>
    public long FileBytes { get; init; }

    /// <summary>
    /// A random value in the marker of this restore. So neither an application's library nor the marker of an earlier
    /// restore of the same backup counts as this restore's marker.
    /// </summary>
    public string Run { get; init; } = "";

    /// <summary>The keys that won't fit, and whose loss the user has allowed; null if all keys fit.</summary>
    public string? Loss { get; init; }

    /// <summary>What the user should know first. Each is a sentence.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    public static TimeSpan EstimateTime(long keys, long bytes) =>
        TimeSpan.FromSeconds(Math.Ceiling(10 + (keys / KeysPerSecond) + (bytes / BytesPerSecond)));
}
