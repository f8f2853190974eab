namespace RedisInfra.Provider.Shared;

/// <summary>
/// Throttles progress messages, because without a terminal the engine writes each message as a line of its log. The
/// pause between two messages is one second or 2 % of the elapsed time, whichever is longer.
/// </summary>
internal sealed class ProgressPace(TimeProvider time)
{
    private static readonly TimeSpan s_minPause = TimeSpan.FromSeconds(1);
    private const double PartOfTime = 0.02;

    private readonly long _startedAt = time.GetTimestamp();
    private long? _reportedAt;

    /// <summary>Reports progress at this pace.</summary>
    public static Action<T> Throttle<T>(Action<T> report)
    {
        var pace = new ProgressPace(TimeProvider.System);
        return progress =>
        {
            if (pace.IsDue())
                report(progress);
        };
    }

    /// <summary>Whether a message is due; the first one is.</summary>
    public bool IsDue()
    {
        var now = time.GetTimestamp();
        var pause = time.GetElapsedTime(_startedAt, now) * PartOfTime;
        if (pause < s_minPause)
            pause = s_minPause;
        if (_reportedAt is { } reportedAt && time.GetElapsedTime(reportedAt, now) < pause)
            return false;
        _reportedAt = now;
        return true;
    }
}
