namespace RedisInfra.Agent.Zookeeper.Planning;

/// <summary>What is wrong with the files of a ZooKeeper server, and what a repair would do.</summary>
/// <param name="Text">What is damaged, as one or more clauses.</param>
/// <param name="Epoch">The newest epoch from which the files may have writes.</param>
public sealed record FileDamage(string Text, long Epoch)
{
    /// <summary>The last transaction that can be read, and that a repair keeps; -1 if there is none.</summary>
    public long LastZxid { get; init; }

    /// <summary>Whether no snapshot can be read, so that nothing can be repaired.</summary>
    public bool LacksSnapshot { get; init; }

    /// <summary>Whether the list of servers can't be read.</summary>
    public bool LacksServers { get; init; }

    /// <summary>Whether a repair removes transactions.</summary>
    public bool LosesWrites { get; init; }

    /// <summary>
    /// The names of the files that a repair moves away, in that order. The files stay damaged until the last step, so
    /// an interrupted repair starts no server.
    /// </summary>
    public IReadOnlyList<string> Removals { get; init; } = [];

    /// <summary>The transaction log that a repair shortens after the removals, and its new length.</summary>
    public (string File, long Length)? Truncation { get; init; }
}
