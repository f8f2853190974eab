using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Cluster;

/// <summary>
/// Sets cluster-replica-no-failover while the <see cref="ElectionDelay"/> is on. The process title tells the next agent
/// who has set it. Failovers that are ordered ignore this setting. While all is well, the guard sends no command.
/// </summary>
internal sealed class ElectionGuard(ServerFiles files, LocalServer server)
{
    private readonly Pod _pod = files.Pod;

    /// <summary>The delay as the server's settings have it; null if they haven't been checked.</summary>
    private ElectionDelay? _delay;

    private long NowMs => _pod.Time.GetUtcNow().ToUnixTimeMilliseconds();

    private bool IsNeverElected =>
        files.DeclaredValue(ClusterSettings.NoFailover, "no").Equals("yes", StringComparison.OrdinalIgnoreCase);

    /// <summary>The next server starts with its declared settings.</summary>
    public void Reset() => _delay = null;

    /// <param name="replication">The server's answer to INFO replication.</param>
    /// <param name="awaitsFirstSync">See <see cref="CopyGuard.AwaitsFirstSync"/>.</param>
    public async Task StepAsync(InfoText replication, bool awaitsFirstSync)
    {
        // The switchover uses the same settings for a pod that stops.
        if (_pod.IsLeaving)
        {
            Reset();
            return;
        }

        _delay ??= await ReadDelayAsync();
        var isMaster = replication.Text("role") == "master";
        var isCurrent = isMaster || ReplicaLink.IsCurrent(replication, files.Access.PingSeconds);
        if (awaitsFirstSync && !IsNeverElected)
        {
            await ApplyAsync(ElectionDelay.Resume(NowMs), "this replica has copied a member without slots");
        }
        else if (isCurrent && !_delay.IsOn)
        {
            _delay = ElectionDelay.None;
        }
        else if (!IsNeverElected)
        {
            var hasRestarted = ReplicaLink.WasNeverUp(replication);
            var known = await server.ReadNodesAsync();
            var next = _delay.Next(known, isCurrent, hasRestarted, files.Cluster.NodeTimeout, NowMs);
            var reason = next.IsOn switch
            {
                true when hasRestarted => "this replica waits for its first link to its master since it started",
                true => "this replica is cut off from its master and from most other masters",
                false when isMaster => "this member has been promoted",
                false when isCurrent => "this replica has caught up with its master",
                false => "the master is still away, and this replica lacks its latest writes",
            };
            await ApplyAsync(next, reason);
        }
    }

    private async Task<ElectionDelay> ReadDelayAsync()
    {
        var title = (await server.GetSettingsAsync(ClusterSettings.Title))[ClusterSettings.Title];
        return title == ClusterSettings.CutOffTitle ? ElectionDelay.Resume(NowMs) : ElectionDelay.None;
    }

    private async Task ApplyAsync(ElectionDelay next, string reason)
    {
        if (next.IsOn != _delay!.IsOn)
        {
            // A command that fails may still have changed the settings.
            Reset();
            await server.SetAsync(
                next.IsOn ? ClusterSettings.Marked(ClusterSettings.CutOffTitle) : ClusterSettings.Unmarked(files));
            _pod.Log.Write(next.IsOn ? "delay-election" : "allow-election", reason);
        }

        _delay = next;
    }
}
