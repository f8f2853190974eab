namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>The progress of a move of slots.</summary>
/// <param name="SlotsDone">Slots that have moved.</param>
/// <param name="SlotsTotal">All slots to move.</param>
/// <param name="KeysDone">Keys that have moved.</param>
/// <param name="KeysTotal">Keys to move, counted when the plan was made.</param>
/// <param name="BytesDone">Estimated bytes that have moved.</param>
/// <param name="Elapsed">Time since the first slot.</param>
/// <param name="Left">Estimated remaining time, or null if unknown.</param>
/// <param name="IsPaused">Whether the move is paused.</param>
public sealed record MoveProgress(
    int SlotsDone, int SlotsTotal, long KeysDone, long KeysTotal, long BytesDone, TimeSpan Elapsed,
    TimeSpan? Left, bool IsPaused)
{
    /// <summary>Average number of keys per second.</summary>
    public double KeysPerSecond => Elapsed > TimeSpan.Zero ? KeysDone / Elapsed.TotalSeconds : 0;
}
