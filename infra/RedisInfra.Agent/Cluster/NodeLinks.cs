using RedisInfra.Admin.Resp;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Cluster.Members;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>Repairs the links of a running member of a Redis Cluster, as <see cref="RejoinPlanner"/> decides.</summary>
internal sealed class NodeLinks(Pod pod, LocalServer server)
{
    private const int AtOnce = 16, QuietRounds = 5;
    private const string Timeout = "repl-timeout";

    private static readonly TimeSpan s_answerWithin = TimeSpan.FromSeconds(3), s_tick = TimeSpan.FromSeconds(0.5);

    private readonly NodeFiles _files = new(pod);
    private readonly HashSet<string> _asked = [], _strangers = [];

    public async Task<NodeTable> NodesAsync() => NodeTable.Parse((await server.SendAsync("CLUSTER", "NODES")).Text);

    /// <summary>Runs until all members have answered, even for hours, or until the server has ended.</summary>
    /// <param name="peers">Asks them.</param>
    /// <param name="isNew">Whether the server has just started. Its nodes.conf proves nothing.</param>
    public async Task RejoinAsync(NodePeers peers, bool isNew)
    {
        var process = pod.State.Process;
        var since = isNew ? TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() : 0;
        for (var (round, quiet) = (0, 0); quiet < QuietRounds; round++)
        {
            await Task.Delay(RejoinPlanner.Pause(round));
            if (pod.State.Process != process)
                return;
            try
            {
                // The next start needs the port that this node reports now.
                if (round == 0 && isNew)
                    await server.SendManyAsync([RespCommand.Of("CLUSTER", "SAVECONFIG")]);
                var own = await NodesAsync();
                var lost = RejoinPlanner.Lost(own, since).ToList();
                quiet = lost is [] ? quiet + 1 : 0;
                await MeetAsync(peers, own, lost);
            }
            catch (Exception exception) when (Supervisor.IsExpected(exception))
            {
                quiet = 0;
            }
        }
    }

    /// <summary>After new ports or certificates. Waits for at most 10 s until a replica has its link.</summary>
    /// <param name="busPort">The port of the cluster bus that it reports.</param>
    public async Task RelinkAsync(string busPort)
    {
        // Redis 7.0 only tells others its new port after one of these changes.
        await server.SetAsync([new(Announcement.BusDirective, "0")]);
        await server.SetAsync([new(Announcement.BusDirective, busPort)]);
        for (var tries = 1; tries <= 20 && await IsCutOffAsync(); tries++)
        {
            // If it has connected with TLS while its master was about to stop using it, neither says anything.
            if (tries == 4)
                await server.SetAsync([new(Timeout, "1")]);
            await Task.Delay(s_tick);
        }

        // Also if an earlier attempt was interrupted. The reload is then repeated.
        if ((await server.SettingsAsync(Timeout))[Timeout] == "1")
            await server.SetAsync([new(Timeout, _files.Declared(Timeout, "60"))]);
    }

    private async Task<bool> IsCutOffAsync() => await server.InfoAsync("replication") is var info
        && info.Text("master_link_status") == "down" && info.Number("master_sync_in_progress") == 0;

    /// <summary>Asks a few of them. None is asked twice before all others.</summary>
    private async Task MeetAsync(NodePeers peers, NodeTable own, List<NodeLine> lost)
    {
        if (lost.TrueForAll(line => _asked.Contains(line.Id)))
            _asked.Clear();
        var names = _files.Names;
        await Task.WhenAll(lost.Where(line => _asked.Add(line.Id)).Take(AtOnce).ToList().Select(async line =>
        {
            var host = names.Of(line);
            if ((await peers.AskAsync([host], s_answerWithin)).GetValueOrDefault(host)?.Nodes is not { } answer)
                return;
            if (RejoinPlanner.AddressOf(line, own, answer) is { } ip)
                await server.SendAsync("CLUSTER", "MEET", ip, $"{PodLayout.ServerPort}", Announcement.Bus);
            else if (answer.Self?.Id == line.Id && IsFirstTime(line))
                Log.Write("stay-apart", $"{host} does not know this node as a member of its cluster");
        }));
    }

    private bool IsFirstTime(NodeLine stranger)
    {
        lock (_strangers)
            return _strangers.Add(stranger.Id);
    }
}
