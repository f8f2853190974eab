using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>What a server says at one moment of a backup.</summary>
/// <param name="Text">The server's INFO, and its CLUSTER INFO.</param>
public sealed record ServerReading(BackupServer Server, string Text)
{
    private const string Module = "module:name=";

    /// <summary>The fields of the server's INFO.</summary>
    public InfoText Info { get; } = InfoText.Parse(Text);

    /// <summary>The server's own line of CLUSTER NODES; null outside of a Redis Cluster.</summary>
    public NodeRecord? Node { get; init; }

    /// <summary>The ring that a shard of a pool has stored; null if it has none.</summary>
    public RingFence? Fence { get; init; }

    /// <summary>Whether the server takes part in a move of a pool's keys.</summary>
    public bool IsRingMoving { get; init; }

    /// <summary>The restore that has begun on this server and hasn't finished; "" if there is none.</summary>
    public string Restore { get; init; } = "";

    /// <summary>Whether slots migrate from or to this server, as open slots or in an atomic migration.</summary>
    public bool AreSlotsMoving => Node?.HasOpenSlots == true || AtomicMigrationInfo.IsActive(Info);

    /// <summary>
    /// Whether the server is a master that has loaded its data. In a Redis Cluster, it must have slots.
    /// </summary>
    public bool IsMaster => Info.Text("role") == "master" && !Info.IsLoading && Node?.HasSlots != false;

    /// <summary>Whether the server is a replica that gets the writes of its master.</summary>
    public bool IsLinked => Info.Text("master_link_status") == "up";

    /// <summary>Whether the server saves or rewrites a file. A server can't begin a snapshot meanwhile.</summary>
    public bool IsSaving => Info.Number("rdb_bgsave_in_progress") + Info.Number("aof_rewrite_in_progress") > 0;

    /// <summary>The server's replication id. Replicas have their master's id.</summary>
    public string ReplicationId => Info.Text("master_replid");

    /// <summary>The server's replication offset, in bytes.</summary>
    public long Offset => Info.Number("master_repl_offset");

    /// <summary>The version of Valkey; "" for Redis.</summary>
    public string ValkeyVersion => Info.Text("valkey_version");

    /// <summary>The names of the server's modules.</summary>
    public IEnumerable<string> Modules => Text.Split('\n')
        .Where(line => line.StartsWith(Module, StringComparison.Ordinal))
        .Select(line => line[Module.Length..].Split(',')[0]);
}
