namespace RedisInfra.Provider.Shared;

/// <summary>
/// Decides when progress is worth another message. Without a terminal, the engine writes each as a line of its log: so
/// there is at most one a second, and one for every 2 % of the time that the work has taken.
/// </summary>
internal sealed class ProgressPace(TimeProvider time)
{
    private static readonly TimeSpan s_shortest = TimeSpan.FromSeconds(1);
    private const double PartOfTime = 0.02;

    private readonly long _began = time.GetTimestamp();
    private long? _output;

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
        var pause = time.GetElapsedTime(_began, now) * PartOfTime;
        if (_output is { } output && time.GetElapsedTime(output, now) < (pause > s_shortest ? pause : s_shortest))
            return false;
        _output = now;
        return true;
    }
}
