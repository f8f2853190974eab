using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>The progress of moving a ring's keys.</summary>
/// <param name="Step">The present step, as a word: "copying".</param>
/// <param name="KeysDone">Number of copied keys; each counts once.</param>
/// <param name="KeysTotal">Number of keys to move, counted in advance.</param>
/// <param name="BytesDone">Memory of the copied keys, in bytes.</param>
/// <param name="ChangedAgain">Number of keys that were copied again because clients had changed them.</param>
/// <param name="Elapsed">Time since the first key.</param>
public sealed record RingMoveProgress(
    string Step, long KeysDone, long KeysTotal, long BytesDone, long ChangedAgain, TimeSpan Elapsed)
{
    /// <summary>Average number of keys per second.</summary>
    public double KeysPerSecond => Elapsed > TimeSpan.Zero ? KeysDone / Elapsed.TotalSeconds : 0;

    /// <summary>The progress on one line.</summary>
    public override string ToString() =>
        $"{Step}: {Amounts.Count(KeysDone)} of {Amounts.Count(KeysTotal)} keys, {Amounts.Bytes(BytesDone)}, "
        + $"{Amounts.Count((long)KeysPerSecond)} keys/s, {Amounts.Count(ChangedAgain)} changed again";
}
