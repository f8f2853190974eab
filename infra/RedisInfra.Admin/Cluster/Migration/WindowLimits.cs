namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Limits for how much is sent at once. If round trips to the servers are slow, they take most of the time, so each
/// round trip must carry more. Pure.
/// </summary>
/// <param name="options">The limits that apply when round trips are fast.</param>
/// <param name="roundTrip">The round-trip time of a PING.</param>
/// <param name="nodeTimeout">
/// The value of cluster-node-timeout: a master that is blocked for this long is failed over.
/// </param>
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
    public TimeSpan Budget =>
        options.Budget ?? TimeSpan.FromMilliseconds(Math.Clamp(RoundTripMs / 4, MinBudgetMs, MaxBudgetMs));

    /// <summary>Most bytes in a batch, apart from its last key: more than a server sends within the budget.</summary>
    public double Bytes => Budget.TotalMilliseconds * 1_000_000;

    /// <summary>Most sources that send at once.</summary>
    public int Sources => options.MaxSources * DistanceFactor;

    /// <summary>
    /// The maximum number of slots in a window. Their round trips must not keep the window open for more than 2 s.
    /// </summary>
    public int Slots => (int)Math.Clamp(Migrates * MaxOpenMs / RoundTripMs, 1, options.MaxWindowSlots * DistanceFactor);

    /// <summary>
    /// The maximum number of MIGRATEs in a batch. If the destination hangs, the source waits for one timeout after
    /// another, and answers nobody. All these timeouts together must end before the source is failed over with open
    /// slots (hazard 17).
    /// </summary>
    public int Migrates => (int)Math.Clamp(
        MaxBlockedMs / MinTimeoutMs, 1, Math.Clamp(RoundTripMs, NearMigrates, MaxMigrates));

    /// <summary>The timeout for the reply to a batch.</summary>
    public TimeSpan ReplyTimeout => (MigrateTimeout(Migrates) * Migrates) + TimeSpan.FromSeconds(10);

    private double RoundTripMs => roundTrip.TotalMilliseconds;

    private double MaxBlockedMs => nodeTimeout.TotalMilliseconds * 0.75;

    /// <summary>Scales the limits with the round-trip time: from 1 below 20 ms, to 4 from 40 ms on.</summary>
    private int DistanceFactor => Math.Clamp((int)(RoundTripMs / 10), 1, 4);

    /// <summary>
    /// The timeout of each MIGRATE in a batch with the given number of MIGRATEs. A single MIGRATE can wait three times:
    /// to connect, to write and to read.
    /// </summary>
    public TimeSpan MigrateTimeout(int migrates) => TimeSpan.FromMilliseconds(
        Math.Clamp(MaxBlockedMs / Math.Max(migrates, NearMigrates), MinTimeoutMs, MaxTimeoutMs));
}
