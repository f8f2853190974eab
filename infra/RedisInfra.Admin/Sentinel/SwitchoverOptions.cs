namespace RedisInfra.Admin.Sentinel;

/// <summary>The time limits of a switchover.</summary>
public sealed record SwitchoverOptions
{
    /// <summary>The time for replicas to receive the writes before the pause. 5 s by default.</summary>
    public TimeSpan CatchUp { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The time from requesting the failover until a replica is promoted. 20 s by default.</summary>
    public TimeSpan Promotion { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>
    /// The time from the promotion until all replicas follow and all Sentinels agree. 60 s by default.
    /// </summary>
    public TimeSpan Settling { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>
    /// The longest pause of writes at the old master, in case this process is killed and doesn't end it; it is renewed
    /// between all steps until the promotion. 30 s by default.
    /// </summary>
    public TimeSpan Pause { get; init; } = TimeSpan.FromSeconds(30);
}
