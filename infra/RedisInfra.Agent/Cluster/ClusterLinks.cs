using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Agent.Cluster;

/// <summary>Repairs the links of a running member of a Redis Cluster, as <see cref="RejoinPlanner"/> decides.</summary>
internal sealed class ClusterLinks(ServerFiles files, LocalServer server)
{
    private const int MaxQueriesPerRound = 16;

    /// <summary>The member has rejoined when no other member was missing in this many rounds in a row.</summary>
    private const int CompleteRounds = 5;

    private const string ReplicationTimeout = ReplicaLink.TimeoutSetting;

    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_handshakeTimeout = TimeSpan.FromSeconds(1.5);
    private static readonly TimeSpan s_relinkTimeout = TimeSpan.FromSeconds(8.5);
    private static readonly TimeSpan s_relinkInterval = TimeSpan.FromSeconds(0.5);

    private readonly Pod _pod = files.Pod;
    private readonly HashSet<NodeId> _queriedIds = [];
    private readonly HashSet<NodeId> _loggedIds = [];

    /// <summary>Runs until all members have answered, even for hours, or until the server has ended.</summary>
    /// <param name="peers">Queries the other members.</param>
    /// <param name="hasJustStarted">
    /// Whether the server has just started. Its nodes.conf then doesn't prove that any link works.
    /// </param>
    public async Task RejoinAsync(ClusterPeers peers, bool hasJustStarted)
    {
        var process = files.State.Process;
        var sinceMs = hasJustStarted ? _pod.Time.GetUtcNow().ToUnixTimeMilliseconds() : 0;
        var completeRounds = 0;
        for (var round = 0; completeRounds < CompleteRounds; round++)
        {
            await Task.Delay(RejoinPlanner.Pause(round), _pod.Time);
            if (files.State.Process != process)
                return;
            try
            {
                // The next start needs the bus port that this member announces now.
                if (round == 0 && hasJustStarted)
                    await server.SendManyAsync([RespCommand.Create("CLUSTER", "SAVECONFIG")]);
                var known = await server.ReadNodesAsync();
                var lost = RejoinPlanner.Lost(known, sinceMs).ToList();
                completeRounds = lost.Count == 0 ? completeRounds + 1 : 0;
                await Task.WhenAll(ChooseNext(lost).Select(line => MeetAsync(peers, known, line)));
            }
            catch (Exception exception) when (Supervisor.IsExpected(exception))
            {
                completeRounds = 0;
            }
        }
    }

    /// <summary>
    /// Restores the member's links after its ports or certificates have changed. Waits for at most 10 s until a replica
    /// has its link to the master.
    /// </summary>
    /// <param name="busPort">The port of the cluster bus that the member announces.</param>
    public async Task RelinkAsync(string busPort)
    {
        // Redis 7.0 only tells other members its new port after cluster-announce-bus-port has changed.
        await server.SetAsync(Announcement.BusDirective, "0");
        await server.SetAsync(Announcement.BusDirective, busPort);
        if (!await WaitForLinkAsync(s_handshakeTimeout))
        {
            // If the replica has connected with TLS while its master was turning TLS off, both wait for the other.
            await server.SetAsync(ReplicationTimeout, "1");
            await WaitForLinkAsync(s_relinkTimeout);
        }

        // A repl-timeout of 1 may also be left over from an interrupted reload.
        if ((await server.GetSettingsAsync(ReplicationTimeout))[ReplicationTimeout] == "1")
        {
            var declared = files.Configure(files.State)
                .DeclaredValue(ReplicationTimeout, $"{ReplicaLink.DefaultTimeoutSeconds}");
            await server.SetAsync(ReplicationTimeout, declared);
        }
    }

    private Task<bool> WaitForLinkAsync(TimeSpan timeout)
    {
        var wait = new Wait("the link to the master", timeout, s_relinkInterval, _pod.Time);
        return wait.TryUntilAsync(async () => !await IsCutOffAsync(), CancellationToken.None);
    }

    private async Task<bool> IsCutOffAsync()
    {
        var info = await server.InfoAsync("replication");
        return info.Text("master_link_status") == "down" && info.Number("master_sync_in_progress") == 0;
    }

    /// <summary>
    /// The lost members to query in this round. No member is queried twice before all others were queried once.
    /// </summary>
    private List<NodeRecord> ChooseNext(List<NodeRecord> lost)
    {
        if (lost.TrueForAll(line => _queriedIds.Contains(line.Id)))
            _queriedIds.Clear();
        var next = lost.Where(line => !_queriedIds.Contains(line.Id)).Take(MaxQueriesPerRound).ToList();
        _queriedIds.UnionWith(next.Select(line => line.Id));
        return next;
    }

    private async Task MeetAsync(ClusterPeers peers, NodeTable known, NodeRecord lost)
    {
        var host = files.Cluster.Names.HostOf(lost);
        if ((await peers.QueryAsync(host, s_answerTimeout))?.Nodes is not { } answer)
            return;
        if (RejoinPlanner.AreLinked(lost, known, answer))
            return;
        if (RejoinPlanner.AddressOf(lost, known, answer) is { } ip)
            await server.SendAsync("CLUSTER", "MEET", ip, $"{PodLayout.ServerPort}", Announcement.Bus);
        else if (answer.Self?.Id == lost.Id)
            LogOnce(lost, $"{host} does not know this node as a member of its cluster");
    }

    private void LogOnce(NodeRecord member, string reason)
    {
        lock (_loggedIds)
        {
            if (!_loggedIds.Add(member.Id))
                return;
        }

        _pod.Log.Write("stay-apart", reason);
    }
}
