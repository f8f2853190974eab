namespace RedisInfra.Model.Backups;

/// <summary>
/// The shards and databases that a restore fills. If the user names any, the restore is partial: it adds keys beside
/// the keys that are there, and sends no write to other shards or databases. Otherwise it fills a deployment that has
/// no keys.
/// </summary>
public sealed record RestoreScope
{
    /// <summary>The numbers of the shards, as the deployment is declared now; empty for all shards.</summary>
    public IReadOnlyList<int> Shards { get; init; } = [];

    /// <summary>The numbers of the databases; empty for all databases.</summary>
    public IReadOnlyList<int> Databases { get; init; } = [];

    public bool IsPartial() => Shards.Count > 0 || Databases.Count > 0;

    public bool HasDatabase(int database) => Databases.Count == 0 || Databases.Contains(database);

    /// <summary>Whether the shard with this name is filled.</summary>
    public bool HasShard(BackupSettings settings, string shard) =>
        Shards.Count == 0 || Shards.Contains(settings.ShardNames().IndexOf(shard));

    /// <summary>"shard 2", "databases 0, 3" or "database 1 of shards 0, 2"; "" unless the restore is partial.</summary>
    public string Describe()
    {
        string[] parts = [Name("database", Databases), Name("shard", Shards)];
        return string.Join(" of ", parts.Where(part => part != ""));

        static string Name(string noun, IReadOnlyList<int> numbers) => numbers.Count switch
        {
            0 => "",
            1 => $"{noun} {numbers[0]}",
            _ => $"{noun}s {string.Join(", ", numbers.Order())}",
        };
    }
}
