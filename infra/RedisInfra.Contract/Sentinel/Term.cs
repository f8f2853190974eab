namespace RedisInfra.Contract.Sentinel;

/// <summary>The time in which one member is the master. Sentinels call its number the configuration epoch.</summary>
/// <param name="Number">Higher for later terms.</param>
/// <param name="Master">The master's host name.</param>
/// <param name="ReplicationId">The replication id of its data; "" if it isn't known.</param>
public sealed record Term(long Number, string Master, string ReplicationId = "")
{
    /// <summary>The term of data that no agent has seen under a master.</summary>
    public static Term None { get; } = new(-1, "");

    /// <summary>
    /// The number of an earlier term since which the master has only changed by switchovers, so that no write was lost;
    /// null if this term didn't begin with a switchover.
    /// </summary>
    public long? CompleteSince { get; init; }

    /// <summary>
    /// Whether this term is later than another. The masters' names break a tie, so that all agents come to the same
    /// result.
    /// </summary>
    public bool IsAfter(Term other) =>
        Number != other.Number ? Number > other.Number : string.CompareOrdinal(Master, other.Master) > 0;

    /// <summary>The latest of some terms.</summary>
    public static Term Latest(IEnumerable<Term> terms) =>
        terms.Aggregate(None, (latest, term) => term.IsAfter(latest) ? term : latest);
}
