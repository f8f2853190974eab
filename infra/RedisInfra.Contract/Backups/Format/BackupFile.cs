using RedisInfra.Redis.Info;

namespace RedisInfra.Contract.Backups.Format;

/// <summary>The snapshot (RDB) of one shard.</summary>
/// <param name="Name">The file's name in the folder of its backup. An encrypted file has ".bin" after it.</param>
/// <param name="Bytes">The file's size before encryption.</param>
/// <param name="Sha256">The file's checksum before encryption, in lowercase hex.</param>
/// <param name="Keys">The keys in all databases.</param>
public sealed record BackupFile(string Name, long Bytes, string Sha256, long Keys)
{
    /// <summary>The declared name of the shard.</summary>
    public string Shard { get; init; } = "";

    /// <summary>The slots of a Redis Cluster's shard, such as "0-5460,7000"; null for other topologies.</summary>
    public string? Slots { get; init; }

    /// <summary>The server that wrote it, such as "redis 8.2.1" or "valkey 9.1.0".</summary>
    public string Server { get; init; } = "";

    /// <summary>The first bytes of the file, which name its format, such as "REDIS0012".</summary>
    public string Signature { get; init; } = "";

    /// <summary>Whether the keys were counted shortly before the snapshot, while clients went on writing.</summary>
    public bool IsKeyCountEstimated { get; init; }

    /// <summary>The databases that have keys.</summary>
    public IReadOnlyList<int> Databases { get; init; } = [];

    /// <summary>The number of keys without a TTL in each database that has such keys.</summary>
    public IReadOnlyDictionary<int, long> PersistentKeys { get; init; } = new Dictionary<int, long>();

    /// <summary>The modules that the server had loaded.</summary>
    public IReadOnlyList<string> Modules { get; init; } = [];

    /// <summary>The bytes of memory that the server used.</summary>
    public long UsedMemory { get; init; }

    /// <summary>The part of the used memory that keys and values took, in bytes.</summary>
    public long DataMemory { get; init; }

    /// <summary>The server's maxmemory in bytes; 0 if it had no limit, or if that isn't known.</summary>
    public long MaxMemory { get; init; }

    /// <summary>The hashes with fields that expire.</summary>
    public long ExpiringHashes { get; init; }

    /// <summary>The version of <see cref="Server"/>; 0.0 for a plain file.</summary>
    public ServerVersion WriterVersion() => ServerVersion.Parse(Server);

    /// <summary>Whether the files are from exactly these shards.</summary>
    internal static bool AreOfShards(IEnumerable<BackupFile> files, IEnumerable<string> shards) =>
        shards.ToHashSet().SetEquals(files.Select(file => file.Shard));
}
