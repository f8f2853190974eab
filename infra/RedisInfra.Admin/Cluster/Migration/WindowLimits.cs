namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// How much is sent at once. Far from the servers, most of the time goes into round trips, so each must carry more.
/// Pure.
/// </summary>
/// <param name="options">The limits near the servers.</param>
/// <param name="roundTrip">The time of a command that does nothing.</param>
/// <param name="nodeTimeout">The time after which a master that is blocked is failed over.</param>
internal sealed class WindowLimits(MoveOptions options, TimeSpan roundTrip, TimeSpan nodeTimeout)
{
    private const double MinBudgetMs = 1;
    private const double MaxBudgetMs = 20;
    private const double MinTimeoutMs = 500;
    private const double MaxTimeoutMs = 5000;
    private const double MaxOpenMs = 2000;
    private const int NearMigrates = 3;
    private const int MaxMigrates = 64;

    /// <summary>The time for which one batch may block its source.</summary>
    public TimeSpan Budget => options.Gentle
        ? (options.Budget ?? TimeSpan.FromMilliseconds(MinBudgetMs)) / MoveOptions.GentleParts
        : options.Budget ?? TimeSpan.FromMilliseconds(Math.Clamp(RoundTripMs / 4, MinBudgetMs, MaxBudgetMs));

    /// <summary>Most bytes in a batch, apart from its last key: more than a server sends within the budget.</summary>
    public double Bytes => Budget.TotalMilliseconds * 1_000_000;

    /// <summary>Most sources that send at once.</summary>
    public int Sources => options.MaxSources * DistanceFactor;

    /// <summary>Most slots in a window. Their round trips don't keep it open for more than 2 s.</summary>
    public int Slots => (int)Math.Clamp(Migrates * MaxOpenMs / RoundTripMs,
        1, options.MaxWindowSlots * (options.Gentle ? MoveOptions.GentleParts : DistanceFactor));

    /// <summary>
    /// Most MIGRATEs in a batch. If the destination hangs, the source waits for one timeout after another, and answers
    /// nobody. Together they must end before it is failed over with open slots (hazard 17).
    /// </summary>
    public int Migrates => (int)Math.Clamp(
        MaxBlockedMs / MinTimeoutMs, 1, Math.Clamp(RoundTripMs, NearMigrates, MaxMigrates));

    /// <summary>The timeout for the reply to a batch.</summary>
    public TimeSpan ReplyTimeout => (MigrateTimeout(Migrates) * Migrates) + TimeSpan.FromSeconds(10);

    private double RoundTripMs => roundTrip.TotalMilliseconds;

    private double MaxBlockedMs => nodeTimeout.TotalMilliseconds * 0.75;

    /// <summary>From 1 below 20 ms to 4 from 40 ms on.</summary>
    private int DistanceFactor => Math.Clamp((int)(RoundTripMs / 10), 1, 4);

    /// <summary>
    /// The timeout of each MIGRATE in a batch of so many. A single one can wait three times: to connect, to write and
    /// to read.
    /// </summary>
    public TimeSpan MigrateTimeout(int migrates) => TimeSpan.FromMilliseconds(
        Math.Clamp(MaxBlockedMs / Math.Max(migrates, NearMigrates), MinTimeoutMs, MaxTimeoutMs));
}
