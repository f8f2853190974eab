namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>The measured speed and distance of one source.</summary>
internal sealed class SourcePace(MoveOptions options, int nodeTimeoutMs)
{
    private static readonly TimeSpan s_least = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan s_most = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_margin = TimeSpan.FromSeconds(5);

    /// <summary>Determines the number of keys in a batch.</summary>
    public MigratePace Pace { get; } = new(
        options.Gentle ? options.Budget / MoveOptions.GentleParts : options.Budget);

    /// <summary>The time of a command that does nothing: the shortest of the last few.</summary>
    public TimeSpan RoundTrip { get; private set; }

    /// <summary>
    /// The timeout of MIGRATE between the two nodes. It blocks the source up to three times in one MIGRATE (connect,
    /// write, read), and a node that is blocked for the whole node timeout is failed over.
    /// </summary>
    public TimeSpan MigrateTimeout { get; } = TimeSpan.FromMilliseconds(
        Math.Clamp(nodeTimeoutMs / 4.0, s_least.TotalMilliseconds, s_most.TotalMilliseconds));

    /// <summary>The timeout for the reply to a batch.</summary>
    public TimeSpan ReplyTimeout => (MigrateTimeout * 4) + s_margin;

    /// <summary>The last error of a MIGRATE, for messages.</summary>
    public string LastError { get; set; } = "";

    /// <summary>Records the time of a command that does nothing.</summary>
    public void Pinged(TimeSpan took) =>
        // Rises slowly: a longer network path is noticed, a single delay is ignored.
        RoundTrip = RoundTrip == TimeSpan.Zero || took < RoundTrip ? took : RoundTrip * 1.1 < took ? RoundTrip * 1.1
            : took;
}
