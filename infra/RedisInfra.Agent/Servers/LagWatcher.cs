using System.Net;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers;

/// <summary>
/// Measures the lag of replication in seconds. A master's agent remembers its server's offsets, and a replica's agent
/// asks for them. Without an answer, the last answer still applies.
/// </summary>
/// <param name="pod">The pod.</param>
/// <param name="findMasterAgent">Where the agent of this replica's master listens; null if that isn't known.</param>
internal sealed class LagWatcher(Pod pod, Func<Task<EndPoint?>> findMasterAgent)
{
    /// <summary>A replica that has the master's latest offset can't be far behind before twice this time.</summary>
    private static readonly TimeSpan s_intervalWhileCurrent = MasterOffsets.MaxLag / 2;

    private static readonly TimeSpan s_intervalWhileBehind = TimeSpan.FromMilliseconds(500);

    /// <summary>The question shares a congested link with the replication, and nothing waits for the answer.</summary>
    private static readonly TimeSpan s_answerTimeout = TimeSpan.FromSeconds(5);

    private static readonly string s_farBehind =
        $"this replica lacks writes that its master took over {MasterOffsets.MaxLag.TotalSeconds:0} s ago";

    private readonly long _startedAt = pod.Time.GetTimestamp();
    private OffsetHistory _own = new("");
    private MasterOffsets? _master;
    private EndPoint? _masterAgent;
    private Task _query = Task.CompletedTask;
    private TimeSpan? _askedAt;
    private bool _wasFarBehind;

    /// <summary>The answer for a replica's agent.</summary>
    public MasterOffsets Offsets
    {
        get
        {
            var own = _own;
            return new(own.ReplicationId, own.Latest, Due: own.OffsetAt(Now - MasterOffsets.MaxLag));
        }
    }

    /// <summary>The offset that a replica of this master must have acknowledged to be in sync.</summary>
    public long InSyncOffset => _own.OffsetAt(Now - ReplicaLink.InSyncLag);

    private bool IsFarBehind => _own is var own && _master?.IsFarAheadOf(own.ReplicationId, own.Latest) is true;

    private TimeSpan Now => pod.Time.GetElapsedTime(_startedAt);

    /// <summary>Makes a replica unready that is far behind. Any other reason to be unready comes first.</summary>
    public AgentStatus Review(AgentStatus status) => status.IsReady && IsFarBehind
        ? status with { IsReady = false, IsFarBehind = true, Reason = s_farBehind }
        : status;

    /// <summary>Called in each step of the supervisor in which the server runs.</summary>
    public void Step(bool isMaster, string replicationId, long offset)
    {
        _own = _own.Add(replicationId, offset, Now);
        LogChange();

        var isCurrent = _master?.IsReachedAt(replicationId, offset) is true;
        var interval = isCurrent ? s_intervalWhileCurrent : s_intervalWhileBehind;
        if (isMaster || !_query.IsCompleted || Now - _askedAt < interval)
            return;
        _askedAt = Now;
        _query = QueryAsync(replicationId);
    }

    private void LogChange()
    {
        var isFarBehind = IsFarBehind;
        if (isFarBehind != _wasFarBehind)
            pod.Log.Write("lag", isFarBehind ? s_farBehind : "this member is no longer far behind");
        _wasFarBehind = isFarBehind;
    }

    private async Task QueryAsync(string replicationId)
    {
        var answer = await Requests.TryAsync(pod.Time, s_answerTimeout, AskAsync);
        _master = answer?.Offsets?.After(_master) ?? _master;

        // The search takes CLUSTER NODES, which is long in a large cluster. So it is only repeated after a change.
        if (answer?.Offsets?.ReplicationId != replicationId)
            _masterAgent = null;
    }

    private async Task<PeerMessage?> AskAsync(CancellationToken cancellationToken)
    {
        _masterAgent ??= await findMasterAgent();
        return _masterAgent is null
            ? null
            : await pod.QueryPeerAsync(_masterAgent, new(pod.Host) { AsksForOffsets = true }, cancellationToken);
    }
}
