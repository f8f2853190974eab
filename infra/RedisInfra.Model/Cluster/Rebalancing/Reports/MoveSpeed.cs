using RedisInfra.Model.Cluster.Observation;

namespace RedisInfra.Model.Cluster.Rebalancing.Reports;

/// <summary>
/// The assumed speed of moving slots, for estimates before a move. The numbers were measured on small servers with
/// small keys; a running move estimates its remaining time from its own speed.
/// </summary>
/// <param name="PerMove">Time for one move between two masters before its first slot.</param>
/// <param name="PerSlot">Time for each slot, even an empty one: to open it, commit it and inform all nodes.</param>
/// <param name="KeysPerSecond">Small keys that leave one master per second.</param>
/// <param name="BytesPerSecond">Bytes that leave one master per second.</param>
/// <param name="AtOnce">Most moves that run in parallel. A master takes part in one at a time.</param>
public sealed record MoveSpeed(
    TimeSpan PerMove, TimeSpan PerSlot, long KeysPerSecond, long BytesPerSecond, int AtOnce)
{
    /// <summary>The speed of a method.</summary>
    public static MoveSpeed For(MigrationMethod method) => method == MigrationMethod.Windows ? s_windows : s_atomic;

    private static readonly MoveSpeed s_windows = new(
        TimeSpan.FromMilliseconds(10), TimeSpan.FromMicroseconds(160), 100_000, 100_000_000, AtOnce: 2);

    private static readonly MoveSpeed s_atomic = new(
        TimeSpan.FromMilliseconds(100), TimeSpan.FromMicroseconds(20), 350_000, 200_000_000, AtOnce: int.MaxValue);
}
