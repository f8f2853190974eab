namespace RedisInfra.Admin.Cluster.Verification;

/// <summary>Deadlines of a verification.</summary>
public sealed record VerificationOptions
{
    /// <summary>The time limit until every member agrees and is healthy. 30 s by default.</summary>
    public TimeSpan HealthTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The time limit until a client has written and read on every shard. 15 s by default.</summary>
    public TimeSpan ClientTimeout { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>The interval of checks. 50 ms by default.</summary>
    public TimeSpan Poll { get; init; } = TimeSpan.FromMilliseconds(50);
}
