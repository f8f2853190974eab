using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Formation;
using RedisInfra.Admin.Cluster.Removal;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Cluster.Topology;

namespace Redis.Tests.Cluster.Removal;

/// <summary>Members that have left, and whose pods still exist.</summary>
public sealed class RetireTests
{
    private const int TimeoutMs = 2000;

    /// <summary>Valkey meets nodes again that haven't connected to it for the node timeout.</summary>
    [PinnedServersTheory]
    [InlineData(TestServers.System)]
    [InlineData(TestServers.Redis88)]
    [InlineData(TestServers.Valkey91)]
    public async Task RunAsync_Retiring_RedirectWithoutJoining_UntilTheyAreDeclaredAgain(string version)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(3));
        await using var servers = await RedisServers.StartVersionAsync(
            version, 4, 1, "--cluster-allow-replica-migration", "no", "--repl-diskless-sync-delay", "0");
        await using var nodes = servers.Connect();
        var desired = DesiredCluster.Create("cache", servers.Members, TimeoutMs);
        await new ClusterFormer(nodes, desired).FormAsync(deadline.Token);
        await AskAsync(servers.Members[0], "-c", "SET", "b", "kept");
        HashSet<string> names = ["cache-0-1", "cache-3-0", "cache-3-1"];
        var request = RemovalRequest.Create("cache", servers.Members, names) with { RetiringMemberNames = [.. names] };

        await new ClusterDrainer(nodes, request, new() { CallAgent = RetireAsync }).RunAsync(deadline.Token);

        var start = nodes.Time.GetTimestamp();
        while (nodes.Time.GetElapsedTime(start).TotalMilliseconds < 2 * TimeoutMs)
        {
            foreach (var member in request.Leaving)
                Assert.StartsWith("MOVED", await AskAsync(member, "GET", "a"));
        }

        var staying = await nodes.ObserveAsync(request.Staying, deadline.Token);
        Assert.All(staying.Live, view => Assert.Equal(5, view.Records.Length));

        var again = await new ClusterFormer(nodes, desired).FormAsync(deadline.Token);
        Assert.All(again.Observed.Live, view => Assert.Equal((7, false), (view.Peers.Count(), view.IsRetired)));
        Assert.Equal("kept", await AskAsync(servers.Members[0], "-c", "GET", "b"));

        // What the agent does to its server.
        async Task<AgentReply> RetireAsync(string name, AgentCall call, CancellationToken cancellationToken)
        {
            var member = servers.Members.Single(member => member.Name == name);
            if (call is AgentCall.Retire)
                await AskAsync(member, "CONFIG", "SET", "cluster-node-timeout", $"{AgentTimeouts.RetiredTimeoutMs}");
            return AgentReply.Done;
        }

        async Task<string> AskAsync(Member member, params string[] words) =>
            (await RedisCli.RunAsync(deadline.Token, ["-p", $"{member.Port}", .. words])).Trim();
    }
}
