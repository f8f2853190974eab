using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Events.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Events;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Cluster;

/// <summary>Records the roles of a cluster's member, as <see cref="ClusterPromotion"/> explains them.</summary>
internal sealed class ClusterRoleWatcher(ServerFiles files, LocalServer server, ClusterPeers peers)
{
    /// <summary>After this time, a request or an order can't be the cause of a promotion any more.</summary>
    private static readonly TimeSpan s_causeTimeout = NodeOrder.Timeout * 2;

    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromSeconds(1);

    private readonly Pod _pod = files.Pod;
    private readonly LostWriteWatcher _writes = new(files.Pod);
    private ReceivedOrder? _received;
    private long? _askedMasterAt;
    private (ServerProcess? Process, long At)? _election;
    private long _lastStepAt;
    private string? _explainedReplication;

    /// <inheritdoc cref="ClusterMemberStatus.WasJustElected"/>
    public bool WasJustElected => _election is { } election && election.Process == files.State.Process
        && _pod.Time.GetElapsedTime(election.At) < 4 * files.Cluster.NodeTimeout;

    public void NoteOrder(FailoverOrder order) => _received = new(order, _pod.Time.GetTimestamp());

    /// <param name="info">The server's answers to INFO replication and persistence, and then to CLUSTER INFO.</param>
    public async Task StepAsync(InfoText info)
    {
        var events = _pod.Events;
        var requests = info.Number("cluster_stats_messages_mfstart_sent");
        if (requests > events.Role.SwitchoverRequests)
        {
            RecordFailedRequest();
            _askedMasterAt = _pod.Time.GetTimestamp();
        }

        events.Role = events.Role with { SwitchoverRequests = requests };

        // CLUSTER NODES is long in a large cluster, so it is only read after a change.
        var current = $"{info.Text("master_host")} {info.Text("master_replid")}";
        if (current != _explainedReplication || events.Role.Role == ServingRole.None)
        {
            var nodes = await server.ReadNodesAsync();
            var isPromotedSince = nodes.Self is { Master: null } && info.Text("role") != "master";
            var wasReplica = events.Role.Role == ServingRole.Replica;
            if (!isPromotedSince && TryRecord(nodes))
                _explainedReplication = current;
            var wasPromoted = wasReplica && events.Role.Role == ServingRole.Master;
            if (wasPromoted && !(await server.ReadVersionAsync()).IsValkey)
                _election = (files.State.Process, _pod.Time.GetTimestamp());
        }

        if (!IsRecent(_askedMasterAt))
            RecordFailedRequest();
        _lastStepAt = _pod.Time.GetTimestamp();
        await WatchWritesAsync(info);
    }

    private async Task WatchWritesAsync(InfoText info)
    {
        if (info.Text("role") == "master")
        {
            _writes.NoteMaster(new(
                info.Text("master_replid"), info.Number("master_repl_offset"),
                info.Number("rdb_changes_since_last_save")));
        }
        else if (_writes.HasWrites && ReplicaLink.IsCurrent(info, files.Access.PingSeconds))
        {
            var nodes = await server.ReadNodesAsync();
            var host = nodes.Find(nodes.Self?.Master) is { } master ? files.Cluster.Names.HostOf(master) : null;
            if (host is not null && await peers.QueryAsync(host, s_answerTimeout) is { Previous: var previous })
                _writes.NoteSuccessor(host, previous.Id, previous.Offset);
        }
    }

    /// <summary>Ends the request for a switchover, if there is a request that no promotion has followed.</summary>
    private void RecordFailedRequest()
    {
        if (_askedMasterAt is not null && _pod.Events.Role is { Role: ServingRole.Replica, Master: { } master })
            _pod.Events.Write(EventNames.FailedSwitchover, $"this replica wasn't promoted, and {master} is the master");
        _askedMasterAt = null;
    }

    private bool TryRecord(NodeTable nodes)
    {
        var order = _received is { } received && IsRecent(received.At) ? received.Order : null;
        var promotion = new ClusterPromotion(IsRecent(_askedMasterAt), order?.Step, order?.Cause);
        if (promotion.Explain(_pod.Events.Role, nodes, files.Cluster.Names) is not { } change)
            return false;

        _pod.Events.NoteRole(change);
        if (change.State.Role == ServingRole.Master)
        {
            _received = null;
            _askedMasterAt = null;
        }

        return true;
    }

    /// <summary>The promotion may have come right after the last step, however late this step is.</summary>
    private bool IsRecent(long? timestamp) =>
        timestamp is not null && _pod.Time.GetElapsedTime(timestamp.Value, _lastStepAt) < s_causeTimeout;

    private sealed record ReceivedOrder(FailoverOrder Order, long At);
}
