using RedisInfra.Redis.Info;

namespace RedisInfra.Contract.Sentinel;

/// <summary>What agents tell each other about a member.</summary>
/// <param name="Host">The member's host name.</param>
/// <param name="Phase">
/// The state of the member's server. Unless the server is running, the other properties describe the last time that it
/// ran.
/// </param>
/// <param name="Term">The term of the member's data.</param>
public sealed record MemberReport(string Host, MemberPhase Phase, Term Term)
{
    /// <summary>
    /// The numbers of the last terms that the member's data has been in; null if its agent didn't answer.
    /// </summary>
    public IReadOnlyList<long>? PastTerms { get; init; }

    /// <summary>Whether the file with the member's terms is unreadable, so that its data may have any age.</summary>
    public bool HasUnreadableTerms { get; init; }

    /// <summary>Whether the member is a master.</summary>
    public bool IsMaster { get; init; }

    /// <summary>The host that a replica copies, or tries to; null for a master.</summary>
    public string? Upstream { get; init; }

    /// <summary>The port of <see cref="Upstream"/>.</summary>
    public int UpstreamPort { get; init; }

    /// <summary>Whether a replica has all data of <see cref="Upstream"/>, and gets its writes.</summary>
    public bool IsLinkUp { get; init; }

    /// <summary>
    /// Whether a replica is still connected, but hasn't heard its master for several pings. The master may be dead, cut
    /// off, or busy with one slow command. <see cref="IsLinkUp"/> is false then.
    /// </summary>
    public bool IsLinkStale { get; init; }

    /// <summary>The seconds since a replica's link has closed; 0 if the link is up, or has never been up.</summary>
    public long LinkDownSeconds { get; init; }

    /// <summary>Whether a FAILOVER command is in progress on the member. Writes are paused meanwhile.</summary>
    public bool IsSwitchingOver { get; init; }

    /// <summary>What the member holds.</summary>
    public Contents Contents { get; init; }

    /// <summary>The member's replication id.</summary>
    public string? ReplicationId { get; init; }

    /// <summary>The member's replication offset. It starts at 0 after an AOF was loaded.</summary>
    public long Offset { get; init; }

    /// <summary>The member's rdb_changes_since_last_save.</summary>
    public long Changes { get; init; }

    /// <summary>The replication id that a master had before its promotion (master_replid2).</summary>
    public string? PreviousId { get; init; }

    /// <summary>The offset up to which the member has the history of that previous replication id.</summary>
    public long PreviousOffset { get; init; }

    /// <summary>The replicas that are connected to it.</summary>
    public IReadOnlyList<string>? Replicas { get; init; }

    /// <summary>The <see cref="Replicas"/> that it has heard recently, and that keep up with its writes.</summary>
    public IReadOnlyList<string>? InSync { get; init; }

    /// <summary>Whether the member is a replica with a priority above 0.</summary>
    public bool IsPromotable { get; init; }

    /// <summary>Whether the member refuses writes because it can't write its files.</summary>
    public bool HasDiskError { get; init; }

    /// <inheritdoc cref="InfoText.ServerTimeUsec"/>
    public long ServerTimeUsec { get; init; }

    /// <summary>Whether the member has loaded an append-only file at its start.</summary>
    public bool IsFromAof { get; init; }

    /// <summary>
    /// Whether the member has had the set's data since its start. Only then may Sentinels change its role.
    /// </summary>
    public bool HasJoined { get; init; }

    /// <summary>Whether the member's pod is about to stop.</summary>
    public bool IsLeaving { get; init; }

    /// <summary>Whether the member lacks too many writes to be promoted while its master is absent.</summary>
    public bool IsBarred { get; init; }

    /// <summary>How much of its master's writes a barred member lacks at least; 0 if that isn't known.</summary>
    public long MissingBytes { get; init; }

    /// <summary>Whether a person has given this master up, so that it counts as a pod that is off.</summary>
    public bool IsGivenUp { get; init; }

    /// <summary>Whether the member is about to make itself the master.</summary>
    public bool IsCandidate { get; init; }

    /// <summary>What a server says, without what only its agent knows.</summary>
    /// <param name="host">The member's host name.</param>
    /// <param name="info">The sections server, replication, persistence, memory and keyspace of its INFO.</param>
    /// <param name="pingSeconds">The declared <see cref="ReplicaLink.PingSetting"/>.</param>
    /// <param name="inSyncOffset">The offset that a replica must have acknowledged to be in sync.</param>
    public static MemberReport From(
        string host, InfoText info, int pingSeconds = ReplicaLink.DefaultPingSeconds, long inSyncOffset = 0) =>
        new(host, info.IsLoading ? MemberPhase.Loading : MemberPhase.Running, Term.None)
        {
            IsMaster = info.Text("role") == "master",
            Upstream = info.Text("role") == "master" ? null : info.Text("master_host"),
            UpstreamPort = (int)info.Number("master_port"),
            IsLinkUp = ReplicaLink.IsCurrent(info, pingSeconds),
            IsLinkStale = ReplicaLink.IsStale(info, pingSeconds),
            LinkDownSeconds = Math.Max(0, info.Number("master_link_down_since_seconds")),
            IsSwitchingOver = info.Text("master_failover_state") is not ("no-failover" or ""),
            Contents = Rank(info.Contents),
            ReplicationId = info.Text("master_replid"),
            Offset = info.Number("master_repl_offset"),
            Changes = info.Number("rdb_changes_since_last_save"),
            PreviousId = info.Text("master_replid2"),
            PreviousOffset = info.Number("second_repl_offset") - 1,
            Replicas = [.. info.Replicas.Select(replica => replica.Text("ip"))],
            InSync = ReplicaLink.InSync(info, inSyncOffset),
            IsPromotable = info.Number("slave_priority") > 0,
            ServerTimeUsec = info.ServerTimeUsec,
        };

    /// <summary>
    /// Ranks what a server holds. The rank is also used to prove that a member has a copy of the data, so a server that
    /// is loading gets no higher rank: <see cref="Phase"/> reports that it is loading.
    /// </summary>
    private static Contents Rank(ServerContents contents) => contents switch
    {
        { Keys: > 0 } => Contents.Keys,
        { HasFunctions: true } => Contents.Functions,
        _ => Contents.Nothing,
    };
}

/// <summary>What an agent knows about its member's server.</summary>
public enum MemberPhase
{
    /// <summary>The server doesn't answer, so it may be a master.</summary>
    Unreachable,

    /// <summary>No server runs. The next one starts as a replica.</summary>
    Stopped,

    /// <summary>The server loads or converts its data, as a replica.</summary>
    Loading,

    /// <summary>The server answers.</summary>
    Running,
}

/// <summary>What a server holds, from least to most.</summary>
public enum Contents
{
    /// <summary>Nothing of applications.</summary>
    Nothing,

    /// <summary>Functions, but no keys.</summary>
    Functions,

    /// <summary>Keys of applications.</summary>
    Keys,
}
