using System.Collections.Immutable;
using RedisInfra.Model.Twemproxy.Ring;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>Counts keys, and reports progress regularly.</summary>
internal sealed class RingTally(TimeProvider time, RingMoveOptions options)
{
    private static readonly TimeSpan s_reportInterval = TimeSpan.FromMilliseconds(250);
    private readonly Lock _lock = new();
    private readonly Dictionary<(int From, int To), (long Keys, long Bytes)> _copied = [];
    private readonly Dictionary<(int From, int To), long> _deleted = [];
    private readonly long _start = time.GetTimestamp();
    private long _changedAgain;
    private long _reportedAt;
    private string _step = "checking";

    public long Total { get; set; }

    public long ChangedAgain => Interlocked.Read(ref _changedAgain);

    public RingMoveProgress Progress
    {
        get
        {
            lock (_lock)
            {
                return new RingMoveProgress(_step, _copied.Values.Sum(pair => pair.Keys), Total,
                    _copied.Values.Sum(pair => pair.Bytes), _changedAgain, time.GetElapsedTime(_start));
            }
        }
    }

    public void Step(string step)
    {
        lock (_lock)
            _step = step;
        options.Progress?.Invoke(Progress);
    }

    public void AddCopied(int from, int to, long keys, long bytes)
    {
        lock (_lock)
        {
            var before = _copied.GetValueOrDefault((from, to));
            _copied[(from, to)] = (before.Keys + keys, before.Bytes + bytes);
        }
        ReportIfDue();
    }

    public void AddChanged(long keys)
    {
        Interlocked.Add(ref _changedAgain, keys);
        ReportIfDue();
    }

    public void AddDeleted(int from, int to, long keys)
    {
        lock (_lock)
            _deleted[(from, to)] = _deleted.GetValueOrDefault((from, to)) + keys;
    }

    public ImmutableArray<RingPairMoved> Pairs(RingChange change)
    {
        lock (_lock)
        {
            return
            [
                .. _deleted.Where(pair => pair.Value > 0)
                    .OrderBy(pair => pair.Key)
                    .Select(pair => new RingPairMoved(
                        change.Members[pair.Key.From],
                        change.Members[pair.Key.To],
                        Keys: pair.Value,
                        Bytes: _copied.GetValueOrDefault(pair.Key).Bytes)),
            ];
        }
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
