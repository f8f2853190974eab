using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>A shard in a consistent snapshot.</summary>
/// <param name="Master">The shard's master.</param>
/// <param name="Source">The server that writes the snapshot: a replica, or the master if it has none.</param>
public sealed record SnapshotShard(ServerReading Master, ServerReading Source)
{
    /// <summary>Whether the master's writes are paused, so that the snapshot has exactly the master's keys.</summary>
    public bool IsPaused { get; init; } = true;

    /// <summary>Describes the snapshot of this shard.</summary>
    public BackupFile Describe(string name, Stream snapshot)
    {
        var file = DescribeByReadings(name, snapshot);
        if (IsPaused)
            return file;
        if (SnapshotReader.CountKeys(snapshot) is not { } counts)
            return file with { IsKeyCountEstimated = true };
        return file with
        {
            Keys = counts.Values.Sum(count => count.All),
            Databases = [.. counts.Keys.Order()],
            PersistentKeys = counts.Where(database => database.Value.Persistent > 0)
                .ToDictionary(database => database.Key, database => database.Value.Persistent),
        };
    }

    private BackupFile DescribeByReadings(string name, Stream snapshot) =>
        new(name, snapshot.Length, SnapshotFormat.Sha256(snapshot), Master.Info.KeyCount)
        {
            Shard = Master.Server.Shard,
            Slots = Master.Node?.Slots.ToString(),
            Server = ServerVersion.FullTextOf(Source.Info),
            Signature = SnapshotHead.Read(snapshot).Signature,
            Databases = [.. Master.Info.Databases.Order()],
            PersistentKeys = Master.Info.PersistentKeys,
            Modules = [.. Source.Modules.Order(StringComparer.Ordinal)],
            UsedMemory = Source.Info.Number("used_memory"),
            DataMemory = Source.Info.DataMemory,
            MaxMemory = Master.Info.Number("maxmemory"),
            ExpiringHashes = Master.Info.ExpiringHashCount,
        };
}
