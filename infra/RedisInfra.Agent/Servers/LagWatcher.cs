using System.Net;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers;

/// <summary>
/// Measures the lag of replication in seconds. A master's agent remembers its server's offsets, and a replica's agent
/// asks for them.
/// </summary>
/// <param name="pod">The pod.</param>
/// <param name="findMasterAgent">Where the agent of this replica's master listens; null if that isn't known.</param>
internal sealed class LagWatcher(Pod pod, Func<Task<EndPoint?>> findMasterAgent)
{
    /// <summary>A replica that has the master's latest offset can't be far behind before twice this time.</summary>
    private static readonly TimeSpan s_intervalWhileCurrent = MasterOffsets.MaxLag / 2;

    private static readonly TimeSpan s_intervalWhileBehind = TimeSpan.FromMilliseconds(900);

    /// <summary>The question shares a congested link with the replication, and nothing waits for the answer.</summary>
    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromSeconds(5);

    private readonly long _startedAt = pod.Time.GetTimestamp();
    private OffsetHistory _own = new("");
    private Upstream _upstream = new("");

    /// <summary>The answer for a replica's agent; null unless the server was a master when it last answered.</summary>
    public MasterOffsets? Offsets { get; private set; }

    /// <summary>The offset that a replica of this master must have acknowledged to be in sync.</summary>
    public long InSyncOffset => _own.OffsetAt(Now - ReplicaLink.InSyncLag);

    /// <summary>The latest answer of the agent of this replica's master; null without one.</summary>
    public MasterAnswer? Answer => _upstream.Answer;

    private TimeSpan Now => pod.Time.GetElapsedTime(_startedAt);

    /// <summary>Called with each answer of a server that has loaded its data.</summary>
    /// <param name="info">The answer to INFO.</param>
    /// <param name="isImporting">See <see cref="MasterOffsets.IsImporting"/>.</param>
    public void AddSample(InfoText info, bool isImporting)
    {
        _own = _own.Add(info, Now);
        Offsets = info.Text("role") == "master" ? _own.Offsets with { IsImporting = isImporting } : null;
        if (info.Text("master_host") != _upstream.Address)
            _upstream = new(info.Text("master_host"));
    }

    /// <summary>
    /// Asks the master's agent in the background, if that is due. It goes on while the own server hangs, because that
    /// is when a replica falls behind.
    /// </summary>
    /// <param name="replica">The server's last answer.</param>
    /// <param name="isAnswering">Whether that answer is new.</param>
    public void Ask(ReplicaState replica, bool isAnswering)
    {
        var upstream = _upstream;
        var hasAll = upstream.Answer?.Offsets.IsReachedAt(replica.ReplicationId, replica.Offset) is true;
        var interval = hasAll && replica.IsCurrent && isAnswering ? s_intervalWhileCurrent : s_intervalWhileBehind;
        if (Now - upstream.AskedAt < interval)
            return;
        upstream.AskedAt = Now;
        _ = QueryAsync(upstream, maySearch: isAnswering);
    }

    private async Task QueryAsync(Upstream upstream, bool maySearch)
    {
        // The search takes CLUSTER NODES, which is long in a large cluster. So it is only repeated after a failure.
        if (maySearch && !upstream.HasAnswered)
            upstream.Agent = await Requests.TryAsync(findMasterAgent) ?? upstream.Agent;
        if (upstream.Agent is not { } agent)
            return;

        var askedAt = pod.Time.GetUtcNow();
        var answer = await Requests.TryAsync(
            pod.Time, s_answerTimeout,
            deadline => pod.QueryPeerAsync(agent, new(pod.Host) { AsksForOffsets = true }, deadline));
        upstream.HasAnswered = answer?.Offsets is not null;
        if (answer?.Offsets is { } offsets && !(upstream.Answer?.AskedAt > askedAt))
            upstream.Answer = new(offsets, askedAt);
    }

    /// <summary>The questions to one master. A late answer of a former master changes nothing.</summary>
    private sealed class Upstream(string address)
    {
        public string Address => address;

        public EndPoint? Agent { get; set; }

        public TimeSpan? AskedAt { get; set; }

        public bool HasAnswered { get; set; }

        public MasterAnswer? Answer { get; set; }
    }
}
