namespace RedisInfra.Contract.Storage;

/// <summary>What an agent finds in a data folder.</summary>
/// <param name="Member">The member that would use the folder.</param>
/// <param name="Path">Where its pod mounts the folder: "/data", or "/log" for ZooKeeper.</param>
public sealed record FolderReport(string Member, string Path)
{
    /// <summary>The folder's record; null if it has none, or if the record is unreadable.</summary>
    public FolderRecord? Record { get; init; }

    /// <summary>Why the record is unreadable, as a clause that follows its name; otherwise null.</summary>
    public string? RecordFlaw { get; init; }

    /// <summary>Whether the record is unreadable because a newer version has written it.</summary>
    public bool IsRecordNewer { get; init; }

    /// <summary>The names and sizes of the files that a server would load; null if there are none.</summary>
    public string? DataFiles { get; init; }

    /// <summary>The ids of the voters in ZooKeeper's list of servers; null if the folder has no such list.</summary>
    public IReadOnlyList<int>? Voters { get; init; }

    /// <summary>Whether another pod was seen to renew the folder's lease.</summary>
    public bool IsInUse { get; init; }

    /// <summary>Whether the agent has already accepted the folder for its server.</summary>
    public bool IsAccepted { get; init; }
}
