namespace RedisInfra.Agent.Zookeeper.Planning;

/// <summary>The files that a ZooKeeper server would load.</summary>
/// <param name="Names">The names of the files in the folders version-2 of both volumes.</param>
/// <param name="Open">Opens a snapshot or a transaction log by its name.</param>
/// <param name="Servers">The content of the file with the list of servers; "" if there is no such file.</param>
public sealed record StoredFiles(IReadOnlyList<string> Names, Func<string, Stream> Open, string Servers)
{
    /// <summary>How the name of a snapshot begins. The zxid at which the snapshot was begun follows.</summary>
    public const string SnapshotPrefix = "snapshot.";

    /// <summary>How the name of a transaction log begins. The zxid of its first transaction follows.</summary>
    public const string LogPrefix = "log.";

    /// <summary>The name of the file with the epoch of the last leader that the server has synchronized with.</summary>
    public const string CurrentEpochFile = "currentEpoch";

    /// <summary>The name under which ZooKeeper writes the next <see cref="CurrentEpochFile"/>.</summary>
    public const string PendingEpochFile = "currentEpoch.tmp";

    /// <summary>The name of the file with the highest epoch that a leader has proposed to the server.</summary>
    public const string AcceptedEpochFile = "acceptedEpoch";

    /// <summary>The content of <see cref="CurrentEpochFile"/>; null if the file is missing.</summary>
    public string? CurrentEpoch { get; init; }

    /// <summary>The content of <see cref="PendingEpochFile"/>; null if the file is missing.</summary>
    public string? PendingEpoch { get; init; }

    /// <summary>The content of <see cref="AcceptedEpochFile"/>; null if the file is missing.</summary>
    public string? AcceptedEpoch { get; init; }
}
