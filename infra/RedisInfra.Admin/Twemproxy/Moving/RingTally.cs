using System.Collections.Immutable;
using RedisInfra.Model.Twemproxy.Ring;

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
