using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Cluster;

/// <summary>
/// Watches whether a running member of a Redis Cluster is a current copy of its shard, and leads the member back to
/// its master. While all is well, it sends no command.
/// </summary>
internal sealed class CopyGuard(ServerFiles files, LocalServer server, ClusterPeers peers)
{
    private const string NoLink = "it has no link to its master";

    /// <summary>A link that closes usually returns within this time, for example after a switchover.</summary>
    private static readonly TimeSpan s_readyWithoutLink = TimeSpan.FromSeconds(5);

    /// <summary>After its start or a change of its master, a member may learn what it has missed.</summary>
    private static readonly TimeSpan s_learningTime = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan s_memberListInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Two attempts fit between two steps, so that a gap of a second in a cut isn't missed.</summary>
    private static readonly TimeSpan s_gapTimeout = TimeSpan.FromMilliseconds(400);

    private readonly Pod _pod = files.Pod;
    private Task _renewal = Task.CompletedTask;

    // A server must not lose its clients only because its agent has restarted.
    private State _state = new() { Problem = files.State.HasJoined ? null : NoLink };

    /// <summary>Why the member isn't a current copy; null if it is one.</summary>
    public string? Problem => _state.Problem;

    /// <summary>
    /// Whether the member is a stray. As the replica of a stray, it has none of the shard's keys, but Redis counts that
    /// link, and would elect it as soon as it follows its shard's master.
    /// </summary>
    public bool HasWrongMaster => _state.StraySince is not null;

    /// <summary>Begins anew while no server runs.</summary>
    /// <param name="known">The nodes.conf with which the next server starts.</param>
    public void Reset(NodeTable known) => _state = new()
    {
        Problem = NoLink,
        MasterAtStart = known.Self?.Master,
        ShardAtStart = [.. known.ShardPeers.Select(peer => peer.Id)],
    };

    /// <param name="replication">The server's answers to INFO replication and to CLUSTER INFO.</param>
    /// <param name="awaitsRole">Whether the member is new. An update needs it ready before it makes it a copy.</param>
    /// <returns>Whether the link was lost less than a second ago.</returns>
    public async Task<bool> StepAsync(InfoText replication, bool awaitsRole)
    {
        var linkProblem = ObserveLink(replication);
        if (_renewal.IsCompleted && StaleLink.IsOverdue(replication, files.Access.PingSeconds))
            _renewal = Requests.TryAsync(() => RenewLinkAsync(replication));
        string? roleProblem = null;
        if (!awaitsRole && NeedsNodes(replication))
        {
            // The pod must become unready even if one of the next commands fails.
            _state = _state with { Problem = linkProblem ?? _state.Problem };
            var known = await server.ReadNodesAsync();
            roleProblem = await ReviewRoleAsync(known);
            if (roleProblem is null && RejoinPlanner.MovedMaster(known, replication) is { } master)
                await FollowAsync(master, "its master has another address");
        }

        _state = _state with { Problem = roleProblem ?? linkProblem ?? await FindStaleViewAsync(replication) };
        return _state.LinkLostAt is { } lostAt && _pod.Time.GetElapsedTime(lostAt) < TimeSpan.FromSeconds(1);
    }

    /// <summary>While its master is down too, a replica isn't the problem, and must not hold up a repair.</summary>
    private async Task<string?> FindStaleViewAsync(InfoText replica)
    {
        var pingSeconds = files.Access.PingSeconds;
        if (!ReplicaLink.IsCurrent(replica, pingSeconds) || ReplicaLink.CanReplaceMaster(replica, pingSeconds))
            return null;

        var known = await server.ReadNodesAsync();
        if (known.Find(known.Self?.Master) is not { } master)
            return null;
        var answer = await peers.QueryAsync(files.Cluster.Names.HostOf(master), s_answerTimeout);
        return answer is { IsClusterUp: false } ? null : "it regards the cluster as down, and its master doesn't";
    }

    /// <summary>Runs beside the supervisor's loop, which must not wait for a master that may be dead.</summary>
    /// <returns>What the master has answered.</returns>
    private async Task<NodeReport?> RenewLinkAsync(InfoText replica)
    {
        var known = await server.ReadNodesAsync();
        if (known.Find(known.Self?.Master) is not { } master)
            return null;
        var answer = await peers.QueryAsync(files.Cluster.Names.HostOf(master), s_gapTimeout);
        if (answer is not null && StaleLink.IsWorthClosing(replica, answer))
        {
            _pod.Log.Write("relink", "its master answers, but the writes don't arrive on the old connection");
            await server.SendAsync("CLIENT", "KILL", "TYPE", "master");
        }

        return answer;
    }

    private string? ObserveLink(InfoText replication)
    {
        if (replication.Text("master_link_status") != "down")
        {
            var isStale = ReplicaLink.IsStale(replication, files.Access.PingSeconds);
            _state = _state with { LinkLostAt = null, HasSeenLink = true };
            return isStale ? "it doesn't hear its master" : null;
        }

        var lostAt = _state.LinkLostAt ?? _pod.Time.GetTimestamp();
        _state = _state with { LinkLostAt = lostAt };
        var wasCurrent = _state is { HasSeenLink: true, Problem: null };
        return wasCurrent && _pod.Time.GetElapsedTime(lostAt) < s_readyWithoutLink ? null : NoLink;
    }

    /// <summary>CLUSTER NODES is long in a large cluster, so it is only read if INFO gives a reason.</summary>
    private bool NeedsNodes(InfoText replication)
    {
        var now = _pod.Time.GetTimestamp();
        var history = replication.Text("master_replid");
        if (history != _state.History)
            _state = _state with { History = history, HistorySince = now };
        if (_state.Problem is not null || _state.LinkLostAt is not null)
            return true;
        if (_pod.Time.GetElapsedTime(_state.HistorySince) < s_learningTime)
            return true;
        if (replication.Text("role") != "master")
            return false;

        if (_state.PeersCountedAt is not { } countedAt || _pod.Time.GetElapsedTime(countedAt) > s_memberListInterval)
            _state = _state with { DeclaredPeers = files.Cluster.Names.ShardPeers.Count, PeersCountedAt = now };
        return replication.Replicas.Count(ReplicaLink.IsHeard) < _state.DeclaredPeers;
    }

    /// <returns>Why the member's role doesn't make it a copy of its shard; null if the role is right.</returns>
    private async Task<string?> ReviewRoleAsync(NodeTable known)
    {
        // A member whose role has changed since its start may have been moved to another shard by up.
        if (known.Self?.Master != _state.MasterAtStart)
            _state = _state with { ShardAtStart = [] };

        var names = files.Cluster.Names;
        if (ShardRole.MissedMaster(known, names) is not { } master)
        {
            _state = _state with { StraySince = null };
            return null;
        }

        var host = names.HostOf(master);
        var problem = $"it doesn't copy {host}, which has the slots of its shard";
        var since = _state.StraySince ?? _pod.Time.GetTimestamp();
        _state = _state with { StraySince = since, Problem = _state.Problem ?? problem };
        var patience = ShardRole.Patience(wereInOneShard: _state.ShardAtStart.Contains(master.Id));
        if (_pod.IsLeaving || _pod.Time.GetElapsedTime(since) < patience)
            return problem;

        var answer = await peers.QueryAsync(host, s_answerTimeout);
        var contents = (await server.InfoAsync("persistence", "memory", "keyspace")).Contents;
        if (ShardRole.Obstacle(known.Self!, contents, master, answer) is { } obstacle)
            return $"{problem}: {obstacle}";

        // The role may have changed while the master answered.
        if (ShardRole.MissedMaster(await server.ReadNodesAsync(), names)?.Id == master.Id)
            await FollowAsync(master.Id.Value, $"{host} has the slots of its shard");
        return problem;
    }

    private async Task FollowAsync(string masterId, string reason)
    {
        _pod.Log.Write("follow", reason);
        await server.SendAsync("CLUSTER", "REPLICATE", masterId);
    }

    /// <summary>Only the supervisor's loop writes this state.</summary>
    private sealed record State
    {
        /// <inheritdoc cref="CopyGuard.Problem"/>
        public string? Problem { get; init; }

        /// <summary>Whether this agent has seen the server as a master, or with a link.</summary>
        public bool HasSeenLink { get; init; }

        /// <summary>The timestamp at which the replica lost its link; null while it has one.</summary>
        public long? LinkLostAt { get; init; }

        /// <summary>The server's replication id.</summary>
        public string? History { get; init; }

        public long HistorySince { get; init; }

        /// <summary>The number of other members that are declared for the shard.</summary>
        public int DeclaredPeers { get; init; }

        public long? PeersCountedAt { get; init; }

        /// <summary>The member's master at the server's start; null for a master.</summary>
        public NodeId? MasterAtStart { get; init; }

        /// <summary>
        /// The other members of the shard at the server's start; empty if this agent didn't see the start, or if the
        /// member has had another role since.
        /// </summary>
        public IReadOnlyList<NodeId> ShardAtStart { get; init; } = [];

        /// <summary>The timestamp since which the member has a <see cref="ShardRole.MissedMaster"/>.</summary>
        public long? StraySince { get; init; }
    }
}
