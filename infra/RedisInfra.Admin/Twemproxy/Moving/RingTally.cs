using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>Counts keys, and reports progress regularly.</summary>
internal sealed class RingTally(TimeProvider time, RingMoveOptions options)
{
    private static readonly TimeSpan s_reportInterval = TimeSpan.FromMilliseconds(250);
    private readonly Lock _lock = new();
    private readonly long _start = time.GetTimestamp();
    private long _keys;
    private long _bytes;
    private long _changedAgain;
    private long _reportedAt;
    private string _step = "checking";

    public long Total { get; set; }

    public RingMoveProgress Progress
    {
        get
        {
            lock (_lock)
                return new RingMoveProgress(_step, _keys, Total, _bytes, _changedAgain, time.GetElapsedTime(_start));
        }
    }

    public void Step(string step)
    {
        lock (_lock)
            _step = step;
        options.Progress?.Invoke(Progress);
    }

    public void AddCopied(long keys, long bytes)
    {
        lock (_lock)
        {
            _keys += keys;
            _bytes += bytes;
        }
        ReportIfDue();
    }

    public void AddChanged(long keys)
    {
        Interlocked.Add(ref _changedAgain, keys);
        ReportIfDue();
    }

    private void ReportIfDue()
    {
        if (options.Progress is not { } report)
            return;
        lock (_lock)
        {
            if (time.GetElapsedTime(_reportedAt) < s_reportInterval)
                return;
            _reportedAt = time.GetTimestamp();
        }
        report(Progress);
    }
}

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
