namespace RedisInfra.Admin.Cluster.Verification;

/// <summary>Deadlines of a verification.</summary>
public sealed record VerificationOptions
{
    /// <summary>The time limit until every member agrees and is healthy. 30 s by default.</summary>
    public TimeSpan HealthTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The time limit until a client has written and read on every shard. 60 s by default, which allows several
    /// attempts, although a tunnel that has stalled is only tried again after 10 s.
    /// </summary>
    public TimeSpan ClientTimeout { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>The interval of checks. 50 ms by default.</summary>
    public TimeSpan Poll { get; init; } = TimeSpan.FromMilliseconds(50);
}
