namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>The measured speed and round-trip time of one source.</summary>
internal sealed class SourcePace(WindowLimits limits)
{
    public WindowLimits Limits { get; } = limits;

    /// <summary>Determines the number of keys in a batch.</summary>
    public MigratePace Pace { get; } = new(limits.Budget);

    /// <summary>The round-trip time of a PING: about the shortest of the last few measurements.</summary>
    public TimeSpan RoundTrip { get; private set; }

    /// <summary>The last error of a MIGRATE, for messages.</summary>
    public string LastError { get; set; } = "";

    /// <summary>Records the time of a command that does nothing.</summary>
    public void Pinged(TimeSpan took)
    {
        // The estimate rises slowly: a longer network path is noticed, but a single delay is ignored.
        var ceiling = RoundTrip * 1.1;
        var isFirst = RoundTrip == TimeSpan.Zero;
        RoundTrip = isFirst || took <= ceiling ? took : ceiling;
    }
}
