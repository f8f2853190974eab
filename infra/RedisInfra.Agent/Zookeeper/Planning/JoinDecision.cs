namespace RedisInfra.Agent.Zookeeper.Planning;

/// <summary>Whether and how a ZooKeeper server starts.</summary>
/// <param name="Starts">False if it waits.</param>
/// <param name="Reason">Why, for people.</param>
public sealed record JoinDecision(bool Starts, string Reason)
{
    /// <summary>The list of servers that the server starts with; null if it keeps the list on its volume.</summary>
    public string? Servers { get; init; }

    /// <summary>
    /// Whether the server may vote although it has no data. That is normally forbidden, because empty servers could
    /// outvote the servers with data.
    /// </summary>
    public bool VotesEmpty { get; init; }

    /// <summary>Whether the server's files are renamed first, so that it copies all data from the leader.</summary>
    public bool SetsDataAside { get; init; }

    /// <summary>
    /// The damage because of which the server waits, or sets its data aside; null if that has another reason.
    /// </summary>
    public string? Damage { get; init; }

    /// <summary>Whether the server waits because its files are newer than the running ensemble's files.</summary>
    public bool IsAhead { get; init; }

    /// <summary>
    /// Whether the other servers accept TLS. Servers that haven't restarted since TLS was switched on don't.
    /// </summary>
    public bool MayUseTls { get; init; }
}
