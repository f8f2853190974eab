namespace RedisInfra.Model.Sentinel.Failover;

/// <summary>What agents tell each other about a Sentinel that monitors the set. Names in JSON never change.</summary>
/// <param name="Address">Who it is.</param>
/// <param name="Term">The master that the Sentinel gives to clients, and its configuration epoch.</param>
public sealed record SentinelReport(SentinelAddress Address, Term Term)
{
    /// <summary>Whether the Sentinel considers that master down.</summary>
    public bool IsMasterDown { get; init; }

    /// <summary>Whether that master was a replica when it last asked: "role-reported" of SENTINEL MASTER.</summary>
    public bool HasSeenReplica { get; init; }

    /// <summary>Whether the Sentinel tries to promote a replica.</summary>
    public bool IsPromoting { get; init; }
}
