namespace RedisInfra.Contract.Zookeeper;

/// <summary>What the volumes of a ZooKeeper server hold. Agents send it to each other as JSON.</summary>
/// <param name="Id">The server's id, from 1.</param>
/// <param name="HasData">Whether there is a snapshot or a transaction log.</param>
/// <param name="Servers">The lines "server.N=…" of its last configuration; "" if there is none.</param>
/// <param name="Version">The version of that configuration; 0 if no leader has confirmed it.</param>
/// <param name="Epoch">The epoch of the last leader that it has synchronized with; 0 if there was none.</param>
public sealed record SavedState(int Id, bool HasData = false, string Servers = "", long Version = 0, long Epoch = 0)
{
    /// <summary>The highest epoch that a leader has proposed to the server; 0 if there was none.</summary>
    public long AcceptedEpoch { get; init; }

    /// <summary>What is damaged in the files; null if no damage is known.</summary>
    public string? Damage { get; init; }

    /// <summary>The last transaction that can be read in damaged ZooKeeper files; null for all other files.</summary>
    public long? ReadableZxid { get; init; }

    /// <summary>Whether the server has ended while it was loading these files, although they aren't damaged.</summary>
    public bool FailedToLoad { get; init; }
}
