using System.Globalization;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Memory.Planning;

/// <summary>What the memory guard knows about its server at one moment.</summary>
/// <param name="Used">The bytes of the server and its child that the kernel can't reclaim.</param>
/// <param name="Info">The fields of <see cref="InfoSections"/>, and of CLUSTER INFO in a Redis Cluster.</param>
/// <param name="Settings">The server's values of <see cref="SettingNames"/>.</param>
public sealed record MemoryObservation(long Used, InfoText Info, IReadOnlyDictionary<string, string> Settings)
{
    private const string BufferLimits = "client-output-buffer-limit";

    public static IReadOnlyList<string> InfoSections { get; } =
        ["server", "clients", "memory", "persistence", "stats", "replication"];

    public static IReadOnlyList<string> SettingNames { get; } = [Defragmentation.MarkSetting, BufferLimits];

    /// <summary>The time since the guard has started.</summary>
    public TimeSpan Now { get; init; }

    /// <summary>The id of the server's child process; null if the server has none.</summary>
    public int? Child { get; init; }

    /// <summary>The child's process title, such as "redis-aof-rewrite *:6379".</summary>
    public string ChildTitle { get; init; } = "";

    /// <summary>False if the server has refused to defragment, as a build without Redis' own jemalloc does.</summary>
    public bool CanDefragment { get; init; } = true;

    /// <summary>The wait for writers that the guard of a replica asks for; zero if no replica asks.</summary>
    public TimeSpan RequestedWait { get; init; }

    /// <summary>The longest time for which writes may be paused; zero if they may never be slowed.</summary>
    public TimeSpan MaxWait { get; init; } = TimeSpan.MaxValue;

    public bool IsMaster => Info.Text("role") == "master";

    /// <summary>The bytes between the values in the allocator's pages. Only defragmentation frees them.</summary>
    internal long Fragmented => Info.Number("allocator_frag_bytes");

    /// <summary>The bytes of empty pages that the allocator keeps for some seconds.</summary>
    internal long Purgeable => Info.Number("allocator_rss_bytes");

    /// <summary>The bytes of writes that wait for the disk.</summary>
    internal long AofBuffer => Info.Number("mem_aof_buffer");

    /// <inheritdoc cref="ServerVersion.HangsPausedPipelines"/>
    internal bool DoesPauseHangPipelines => ServerVersion.Of(Info).HangsPausedPipelines;

    internal bool IsMigrating => AtomicMigrationInfo.IsActive(Info);

    /// <summary>
    /// Whether a replica waits for its snapshot, or hasn't loaded the snapshot yet. Such a replica may not answer for a
    /// while, so only the master's repl-timeout tells that it has died.
    /// </summary>
    internal bool IsSyncing =>
        Info.Replicas.Any(replica => replica.Text("state") != "online" || replica.Number("offset") == 0);

    /// <summary>Whether every replica has shown within the last seconds that it is alive.</summary>
    internal bool AreReplicasAlive => Info.Replicas.All(replica => replica.Number("lag") <= 10);

    /// <summary>
    /// The writes that replicas haven't read, as a fraction of the amount that disconnects a replica.
    /// </summary>
    internal double ReplicationFill
    {
        get
        {
            var words = Settings.GetValueOrDefault(BufferLimits, "").Split(' ');
            var hardLimit = words.SkipWhile(word => word is not ("slave" or "replica")).ElementAtOrDefault(1);
            var hasLimit = long.TryParse(hardLimit, CultureInfo.InvariantCulture, out var limit) && limit > 0;
            // The backlog shares this buffer, and is always full. Redis only counts what exceeds it for the replicas.
            if (!hasLimit || Info.Number("mem_clients_slaves") == 0)
                return 0;
            return (double)Info.Number("mem_total_replication_buffers") / Math.Max(limit, BacklogWithSlack);
        }
    }

    /// <summary>
    /// What the child does. The server's last answer may be older than the child, so its title tells.
    /// </summary>
    internal ChildWork Work => ChildTitle switch
    {
        _ when ChildTitle.Contains("-aof-rewrite", StringComparison.Ordinal) => ChildWork.Rewrite,
        _ when ChildTitle.Contains("-rdb-bgsave", StringComparison.Ordinal) => ChildWork.Snapshot,
        _ => ChildWork.Transfer,
    };

    /// <summary>The buffer is a little larger than the backlog even if no replica is behind.</summary>
    private long BacklogWithSlack => Info.Number("repl_backlog_size") * 5 / 2;
}
