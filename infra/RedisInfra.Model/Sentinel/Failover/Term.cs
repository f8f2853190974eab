namespace RedisInfra.Model.Sentinel.Failover;

/// <summary>The time in which one member is the master. Sentinels call its number the configuration epoch.</summary>
/// <param name="Number">Higher for later terms.</param>
/// <param name="Master">The master's host name.</param>
/// <param name="ReplicationId">The replication id of its data; "" if it isn't known.</param>
public sealed record Term(long Number, string Master, string ReplicationId = "")
{
    /// <summary>Of data that no agent has seen with a master.</summary>
    public static Term None { get; } = new(-1, "");

    /// <summary>
    /// The number of an earlier term from which on masters have only changed by switchovers, so that no write was left
    /// behind; null if this one didn't begin with a switchover.
    /// </summary>
    public long? CompleteSince { get; init; }

    /// <summary>Names break a tie, so that everybody comes to the same result.</summary>
    public bool IsAfter(Term other) =>
        Number != other.Number ? Number > other.Number : string.CompareOrdinal(Master, other.Master) > 0;

    /// <summary>The latest of some terms.</summary>
    public static Term Latest(IEnumerable<Term> terms) =>
        terms.Aggregate(None, (latest, term) => term.IsAfter(latest) ? term : latest);
}
