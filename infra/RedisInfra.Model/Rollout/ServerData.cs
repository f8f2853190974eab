using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Rollout;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Rollout;

/// <summary>What the server in a pod has in its memory.</summary>
public abstract record ServerData
{
    private ServerData()
    {
    }

    /// <inheritdoc cref="AgentReply.Flushes"/>
    public IReadOnlyList<NotedFlush>? Flushes { get; init; }

    /// <summary>What the server holds, according to a reply to <see cref="AgentCall.Describe"/>.</summary>
    public static ServerData FromReply(AgentReply reply)
    {
        if (reply.Server is not null)
            return From(reply.Server) with { Flushes = reply.Flushes };

        ServerData server = reply.Outcome == AgentOutcome.NoServer ? new Stopped() : new Unreachable(reply.Message);
        return server with { Flushes = reply.Flushes };
    }

    /// <summary>Reads what an agent reports about its running server.</summary>
    public static ServerData From(ServerReport report)
    {
        var info = InfoText.Parse(report.Info);
        var isMaster = info.Text("role") == "master";
        var self = ClusterNodesText.Find(report.ClusterNodes, "myself", node => node.IsMyself);
        var isMasterOfSet = isMaster && report.IsInSentinelSet;
        var isOnlyMaster = isMaster && info.Number("cluster_enabled") == 0;
        // Until its first rewrite has ended, an AOF that was just switched on can't be loaded.
        var isRewriting = info.Number("aof_rewrite_in_progress") == 1 || info.Number("aof_rewrite_scheduled") == 1;
        var isFirstRewrite = isRewriting && info.Number("aof_base_size") == 0;
        var hasAof = info.Number("aof_enabled") == 1 && !isFirstRewrite;
        var saveSeconds = Math.Max(info.Number("rdb_last_bgsave_time_sec"), info.Number("rdb_current_bgsave_time_sec"));
        var hasLostLink = info.Text("master_link_status") == "down" && !ReplicaLink.WasNeverUp(info);
        return new RedisServer(info.Text("master_replid"), info.Number("master_repl_offset"))
        {
            Summary = DataSummary.From(report),
            IsMaster = isMaster,
            CanSwitchOver = isMasterOfSet || HasSuccessor(report, info, self, excluded: NodeFlags.None),
            CanFailOver = isMasterOfSet || HasSuccessor(report, info, self, excluded: NodeFlags.NoFailover),
            IsLinked = info.Text("master_link_status") == "up",
            HasLostMaster = hasLostLink || ReplicaLink.IsStale(info, ReplicaLink.DefaultPingSeconds),
            IsMigrating = AtomicMigrationInfo.IsActive(InfoText.Parse($"{report.Info}\n{report.ClusterInfo}")),
            FormerReplicationId = info.Text("master_replid2"),
            IsLoading = info.IsLoading,
            IsEmpty = !info.Contents.HasData,
            WritesAof = hasAof,
            LastSaveDuration = TimeSpan.FromSeconds(Math.Max(0, saveSeconds)),
            IsSaved = hasAof
                ? info.Text("aof_last_write_status") == "ok"
                : report.SavesSnapshots && info.Text("rdb_last_bgsave_status") == "ok",
            Slots = self?.Slots ?? (isOnlyMaster ? SlotSet.All : SlotSet.Empty),
        };
    }

    /// <summary>Whether the master of a cluster's shard has a replica with none of the excluded flags.</summary>
    private static bool HasSuccessor(ServerReport report, InfoText info, NodeRecord? master, NodeFlags excluded)
    {
        // A cluster that is down accepts no writes, may have no votes for a switchover, and may need the restart.
        var isClusterUp = InfoText.Parse(report.ClusterInfo ?? "").Text("cluster_state") == "ok";
        if (master is not { HasSlots: true } || !isClusterUp)
            return false;

        return ClusterNodesText.Find(report.ClusterNodes, $"{master.Id}", IsSuccessor) is not null;

        bool IsSuccessor(NodeRecord node)
        {
            // A replica that has just restarted is connected, but may still be flagged as failed.
            var isDown = node.IsFailing && !info.Replicas.Any();

            // After CLUSTER RESET HARD, a replica's old id stays listed until the update rejoins the member.
            var wasReset = node.Flags.HasFlag(NodeFlags.NoAddress);
            return node.Master == master.Id && (node.Flags & excluded) == 0 && !isDown && !wasReset;
        }
    }

    /// <summary>No server runs, so nothing is in memory.</summary>
    public sealed record Stopped : ServerData;

    /// <summary>A Redis server may run, but it doesn't say what it has.</summary>
    /// <param name="Reason">The server's answer, or why there is none.</param>
    public sealed record Unreachable(string Reason) : ServerData;

    /// <summary>
    /// A ZooKeeper server. It writes each change to its transaction log before it confirms the change.
    /// </summary>
    public sealed record Zookeeper : ServerData;

    /// <summary>A Redis server that has answered.</summary>
    /// <param name="ReplicationId">The server's replication id. A master and its replicas have the same id.</param>
    /// <param name="Offset">The server's replication offset, in bytes.</param>
    public sealed record RedisServer(string ReplicationId, long Offset) : ServerData
    {
        /// <summary>The replication id that the server had before it was promoted (master_replid2).</summary>
        public string FormerReplicationId { get; init; } = "";

        /// <summary>The server's keys, their size, and what they need of a server.</summary>
        public DataSummary Summary { get; init; } = new();

        /// <summary>Whether the server is a master.</summary>
        public bool IsMaster { get; init; }

        /// <summary>Whether the server is a master with a replica that could be promoted on request.</summary>
        public bool CanSwitchOver { get; init; }

        /// <summary>Whether the server is a master in whose place a replica may be elected when it stops.</summary>
        public bool CanFailOver { get; init; }

        /// <summary>Whether the server is a replica whose link to its master is up.</summary>
        public bool IsLinked { get; init; }

        /// <summary>Whether the server is a replica that had a link, and no longer hears its master.</summary>
        public bool HasLostMaster { get; init; }

        /// <summary>Whether the server takes part in an atomic slot migration.</summary>
        public bool IsMigrating { get; init; }

        /// <summary>Whether the server is loading files, so that it has more than it reports.</summary>
        public bool IsLoading { get; init; }

        /// <summary>The opposite of <see cref="ServerContents.HasData"/>.</summary>
        public bool IsEmpty { get; init; }

        /// <summary>Whether the server writes an append-only file.</summary>
        public bool WritesAof { get; init; }

        /// <summary>
        /// Whether the server's files have all data once it has stopped: persistence is on, and it works.
        /// </summary>
        public bool IsSaved { get; init; }

        /// <summary>
        /// How long the server's last snapshot took, or how long the running snapshot has taken if that is longer; zero
        /// if there was no snapshot.
        /// </summary>
        public TimeSpan LastSaveDuration { get; init; }

        /// <summary>
        /// The slots that the server is the master of. A master outside of a Redis Cluster has all slots.
        /// </summary>
        public SlotSet Slots { get; init; } = SlotSet.Empty;

        /// <summary>The number of the server's keys at its offset.</summary>
        internal KeyCountSample SampleKeys() =>
            new(ReplicationId, Offset, Summary.Keys, HasOneDatabase: Summary.LastDatabase == 0);
    }
}
