using RedisInfra.Contract.Cluster;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>
/// What a member reports about itself. A member that is unreachable or is loading its data has no report.
/// </summary>
/// <param name="Nodes">What the member's server knows; null if no server runs, and there is no data for one.</param>
public sealed record NodeReport(NodeTable? Nodes)
{
    /// <inheritdoc cref="ClusterMemberStatus.IsNew"/>
    public bool IsNew { get; init; }

    /// <inheritdoc cref="ServerContents.HasData"/>
    public bool HasData { get; init; }

    /// <summary>The member's replication id.</summary>
    public string ReplicationId { get; init; } = "";

    /// <summary>The member's replication offset.</summary>
    public long Offset { get; init; }

    /// <summary>How many bytes before <see cref="Offset"/> the member keeps for a replica that reconnects.</summary>
    public long BacklogBytes { get; init; }

    /// <summary>
    /// The member's previous replication id (master_replid2), and the offset up to which it has that history.
    /// </summary>
    public (string Id, long Offset) Previous { get; init; }

    /// <summary>Whether the member is a replica whose link is up, and that has heard its master recently.</summary>
    public bool IsLinkUp { get; init; }

    /// <inheritdoc cref="ReplicaLink.CanReplaceMaster" path="/summary"/>
    public bool CanReplaceMaster => IsLinkUp && IsClusterUp;

    /// <inheritdoc cref="ReplicaLink.IsClusterUp"/>
    public bool IsClusterUp { get; init; }

    /// <summary>Whether the member is a replica that hasn't had a link since its start.</summary>
    public bool HasRestarted { get; init; }

    /// <inheritdoc cref="ClusterMemberStatus.Declines"/>
    public bool Declines { get; init; }

    /// <inheritdoc cref="ClusterMemberStatus.WasJustElected"/>
    public bool WasJustElected { get; init; }

    /// <inheritdoc cref="ClusterMemberStatus.IsLeaving"/>
    public bool IsLeaving { get; init; }

    /// <inheritdoc cref="ClusterMemberStatus.HasDiskError"/>
    public bool HasDiskError { get; init; }

    /// <inheritdoc cref="ClusterMemberStatus.MissingBytes"/>
    public long MissingBytes { get; init; }

    /// <inheritdoc cref="InfoText.ServerTimeUsec"/>
    public long ServerTimeUsec { get; init; }

    /// <summary>For how long the member's server has run.</summary>
    public TimeSpan Uptime { get; init; }

    /// <summary>Reads the answers of a server.</summary>
    /// <param name="info">CLUSTER INFO and INFO of a server that isn't loading.</param>
    /// <param name="nodes">CLUSTER NODES.</param>
    /// <param name="pingSeconds">The declared <see cref="ReplicaLink.PingSetting"/>.</param>
    public static NodeReport From(InfoText info, string nodes, int pingSeconds = ReplicaLink.DefaultPingSeconds) =>
        new(NodeTable.Parse(nodes, info.Number("cluster_current_epoch")))
        {
            HasData = info.Contents.HasData,
            ReplicationId = info.Text("master_replid"),
            Offset = info.Number(info.Text("role") == "master" ? "master_repl_offset" : "slave_repl_offset"),
            BacklogBytes = info.Number("repl_backlog_size"),
            Previous = (info.Text("master_replid2"), info.Number("second_repl_offset") - 1),
            IsLinkUp = ReplicaLink.IsCurrent(info, pingSeconds),
            IsClusterUp = ReplicaLink.IsClusterUp(info),
            HasRestarted = ReplicaLink.WasNeverUp(info),
            ServerTimeUsec = info.ServerTimeUsec,
            Uptime = TimeSpan.FromSeconds(info.Number("uptime_in_seconds")),
        };

    /// <summary>
    /// The member's offset in the history with this replication id; 0 if the id is neither its current nor its previous
    /// id.
    /// </summary>
    public long OffsetIn(string? id)
    {
        if (id == ReplicationId)
            return Offset;

        return id == Previous.Id ? Previous.Offset : 0;
    }

    /// <summary>Whether the member is a replica of this node.</summary>
    public bool Follows(NodeRecord master) => Nodes?.Self?.Master == master.Id;
}
