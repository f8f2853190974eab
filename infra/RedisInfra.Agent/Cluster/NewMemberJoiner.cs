using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Cluster;

/// <summary>
/// Executes the decisions of <see cref="NewMemberPlanner"/>, and keeps a new member unready until it knows all slots.
/// </summary>
internal sealed class NewMemberJoiner(ServerFiles files, LocalServer server, ClusterPeers peers)
{
    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromSeconds(1);

    private readonly Pod _pod = files.Pod;

    /// <summary>The last decision; null for a member of a cluster.</summary>
    private NewMemberStep? _step;
    private long _aloneSince;

    /// <summary>Why the member can't serve clients yet; null if it may be ready.</summary>
    public string? Problem => _step switch
    {
        NewMemberStep.Meet => "it joins the cluster, and doesn't know all slots yet",
        NewMemberStep.Search when _pod.Time.GetElapsedTime(_aloneSince) < NewMemberPlanner.SearchTime =>
            "it looks for an existing cluster",
        _ => null,
    };

    /// <summary>Whether the member has met the cluster by itself, and no update has given it a role yet.</summary>
    public bool AwaitsRole { get; private set; }

    /// <param name="info">The server's answers to INFO replication and to CLUSTER INFO.</param>
    public async Task StepAsync(InfoText info)
    {
        if (info.Text("role") != "master" || info.Replicas.Any())
            AwaitsRole = false;

        var isAlone = info.Number("cluster_known_nodes") == 1 && info.Number("cluster_slots_assigned") == 0;
        var isLearningSlots = _step is NewMemberStep.Meet
            && !NewMemberPlanner.CanRedirect(await server.ReadNodesAsync());
        if (!isAlone && !isLearningSlots)
            _step = null;
        if (!isAlone || _step is NewMemberStep.AwaitUpdate || _pod.IsLeaving || !files.Cluster.IsDeclared)
            return;

        if (_step is null)
            _aloneSince = _pod.Time.GetTimestamp();
        _step = await DecideAsync();
        if (_step is NewMemberStep.Meet meet && !await IsBeingResetAsync())
        {
            AwaitsRole = true;
            _pod.Log.Write("join", $"this member is new, so it meets the member at {meet.Ip}");
            await server.SendAsync("CLUSTER", "MEET", meet.Ip, $"{PodLayout.ServerPort}", Announcement.Bus);
        }
    }

    private async Task<NewMemberStep> DecideAsync()
    {
        if ((await server.InfoAsync("memory", "keyspace")).Contents.HasData)
            return new NewMemberStep.AwaitUpdate();
        var names = files.Cluster.Names;
        return NewMemberPlanner.Next(names, await peers.QueryAsync(NewMemberPlanner.Hosts(names), s_answerTimeout));
    }

    /// <summary>A drain resets a member that gets another shard, and expects it to stay alone until its end.</summary>
    private async Task<bool> IsBeingResetAsync()
    {
        var runs = await Requests.TryAsync<List<string>>(_pod.Time, s_answerTimeout, async deadline =>
            await server.ListClientsAsync(deadline).Where(HoldingClients.IsRun).ToListAsync(deadline));
        return runs is not [];
    }
}
