using System.Collections.Immutable;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Observation;

/// <summary>The result of asking one member: <see cref="Live"/> or <see cref="Unreachable"/>.</summary>
/// <param name="Member">The member that was asked.</param>
public abstract record NodeView(Member Member)
{
    /// <summary>The member answered: its own view of the cluster, which may differ from the others'.</summary>
    /// <param name="Records">The member's <c>CLUSTER NODES</c>; exactly one is itself.</param>
    /// <param name="IsStateOk">Whether the member reports <c>cluster_state:ok</c>.</param>
    /// <param name="KeyCount">The number of the member's keys.</param>
    /// <param name="IsMasterLinkUp">For a replica: whether it is connected to its master. True for a master.</param>
    /// <param name="Version">The member's version: <c>7.0.15</c>.</param>
    /// <param name="NodeTimeoutMs">The member's cluster-node-timeout in milliseconds.</param>
    /// <param name="SyncDelaySec">The member's repl-diskless-sync-delay in seconds.</param>
    /// <param name="FunctionsDigest">A digest of its loaded functions; "" if it has none or doesn't support
    /// them.</param>
    public sealed record Live(
        Member Member, ImmutableArray<NodeRecord> Records, bool IsStateOk, long KeyCount, bool IsMasterLinkUp,
        string Version, int NodeTimeoutMs, int SyncDelaySec, string FunctionsDigest = "") : NodeView(Member)
    {
        /// <summary>What the member holds. A member that is loading is <see cref="Unreachable"/>.</summary>
        public ServerContents Contents => new(KeyCount, HasFunctions: FunctionsDigest.Length > 0);

        /// <summary>
        /// Whether the member has left its cluster, and only redirects clients until its pod is deleted.
        /// </summary>
        public bool IsRetired => NodeTimeoutMs == AgentTimeouts.RetiredTimeoutMs;

        /// <summary>
        /// The value of cluster-allow-replica-migration. With yes, a master that loses its last slot becomes a replica.
        /// Also true if the value is only no because a running or killed run of RedisInfra has changed it.
        /// </summary>
        public bool AllowsReplicaMigration { get; init; }

        /// <summary>
        /// Whether a running or killed run of RedisInfra has set cluster-allow-replica-migration to no, and has
        /// recorded on the member that it was yes.
        /// </summary>
        public bool IsRoleKept { get; init; }

        /// <summary>
        /// Atomic slot migrations that it reports, without finished ones; none before Redis 8.4 and Valkey 9.
        /// </summary>
        public ImmutableArray<SlotTask> SlotTasks { get; init; } = [];

        /// <summary>The member's run_id, which changes with each start; "" if it doesn't say.</summary>
        public string RunId { get; init; } = "";

        /// <summary>How many manual failovers have asked the member to switch over since its start.</summary>
        public long Switchovers { get; init; }

        /// <summary>Whether the member writes an append-only file.</summary>
        public bool HasAof { get; init; }

        /// <summary>Whether min-replicas-to-write is in effect, as declared or as a fence.</summary>
        public bool NeedsReplicasToWrite { get; init; }

        /// <summary>How many commands of its master, an import or its AOF the member has rejected.</summary>
        public long RejectedCommands { get; init; }

        /// <summary>Whether it takes imported slots although it has rejected their keys (Redis below 8.12).</summary>
        public bool FinishesRejectedImports =>
            ServerVersion.Parse(Version) is { IsValkey: false } server && !server.IsAtLeast(8, 12);

        /// <summary>Whether each SETSLOT waits there until replicas have it (Valkey 8 and later).</summary>
        public bool WaitsInSetSlot => ServerVersion.Parse(Version) is { IsValkey: true } server && server.IsAtLeast(8);

        /// <summary>The best method that is safe at this server. MIGRATE keeps keys that are rejected.</summary>
        public MigrationMethod Method => NeedsReplicasToWrite && FinishesRejectedImports
            ? MigrationMethod.Windows
            : MigrationMethods.ForVersion(Version);

        /// <summary>The member's <c>CLUSTER NODES</c>; exactly one is itself.</summary>
        public ImmutableArray<NodeRecord> Records
        {
            get;
            init
            {
                field = value;
                Self = SelfOf(value);
            }
        } = Records;

        /// <summary>The member's record of itself.</summary>
        public NodeRecord Self { get; private init; } = SelfOf(Records);

        /// <summary>The member's records of other nodes, without those being met.</summary>
        public IEnumerable<NodeRecord> Peers => Records.Where(record => !record.IsMyself && !record.IsHandshake);

        /// <summary>Whether the member knows the node by its id.</summary>
        public bool Knows(NodeId id) => Records.Any(record => record.Id == id && !record.IsHandshake);

        /// <summary>
        /// Whether this member considers another member failed although that member has answered, because it looks for
        /// that member at an old address. If all members have changed their addresses at once, none finds any other.
        /// </summary>
        public bool HasLost(Live other) =>
            Records.Any(record => record.Id == other.Self.Id && record is { IsFailing: true, IsMyself: false });

        /// <summary>Whether the member knows the node and its address.</summary>
        public bool Finds(Live other) => Knows(other.Self.Id) && !HasLost(other);

        // The result is stored in a property, because it is read a thousand times, and a view may have a thousand
        // records.
        private static NodeRecord SelfOf(ImmutableArray<NodeRecord> records) =>
            records.Single(record => record.IsMyself);
    }

    /// <summary>The member didn't answer usefully.</summary>
    /// <param name="Detail">The error, without secrets.</param>
    public sealed record Unreachable(Member Member, UnreachableReason Reason, string Detail) : NodeView(Member);
}

/// <summary>The reason why a member didn't answer usefully.</summary>
public enum UnreachableReason
{
    /// <summary>No connection, or no answer in time. May be temporary.</summary>
    Unreachable,

    /// <summary>The member is loading its data. Temporary.</summary>
    Loading,

    /// <summary>The member refused the password, the user, or a command that the user may not run. Permanent.</summary>
    AccessDenied,

    /// <summary>The member doesn't run with cluster-enabled yes. Permanent.</summary>
    NotClustered,

    /// <summary>TLS failed: wrong name or CA, or one side doesn't use TLS. Permanent.</summary>
    TlsFailed,
}

/// <summary>An atomic slot migration that a server is carrying out by itself.</summary>
/// <param name="Id">The server's id for it.</param>
/// <param name="Slots">The slots that are moved.</param>
/// <param name="Source">The source node, if the server reports it.</param>
/// <param name="Destination">The destination node, if the server reports it.</param>
/// <param name="State">The state as the server reports it.</param>
public sealed record SlotTask(
    string Id, SlotSet Slots, NodeId? Source, NodeId? Destination, string State);
