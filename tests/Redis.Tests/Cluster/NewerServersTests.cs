using System.Net;
using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Formation;
using RedisInfra.Admin.Cluster.Verification;
using RedisInfra.Model.Cluster.Health;

namespace Redis.Tests.Cluster;

public sealed class NewerServersTests
{
    [PinnedServersTheory]
    [InlineData(TestServers.Redis74, "7.4.")]
    [InlineData(TestServers.Redis88, "8.8.")]
    [InlineData(TestServers.Valkey91, "valkey 9.1.")]
    public async Task Six_FormedAdoptedVerifiedAndServedThroughTheTunnel(string version, string reported)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(180));
        await using var servers = await RedisServers.StartVersionAsync(version, 3, 1);
        await using var connections = servers.Connect();

        var formed = await new ClusterFormer(connections, servers.Desired).FormAsync(deadline.Token);
        var again = await new ClusterFormer(connections, servers.Desired).FormAsync(deadline.Token);
        var report = await new ClusterCheck(connections, servers.Desired).VerifyAsync(deadline.Token);

        Assert.All(formed.Observed.Live, view => Assert.StartsWith(reported, view.Version));
        Assert.Empty(ClusterHealth.Check(formed.Observed));
        Assert.False(formed.IsAdopted);
        Assert.True(again.IsAdopted);
        Assert.Empty(again.Done);
        Assert.Equal(3, report.ShardsWritten);
        await using var tunnel = new MemberTunnel(connections, report.Observed);
        var seed = new IPEndPoint(IPAddress.Loopback, servers.Members[0].Port);
        using var client = await ClusterClient.ConnectAsync(seed, null, nodes: 6, deadline.Token, tunnel);
        var database = client.GetDatabase();
        for (var i = 0; i < 50; i++)
            await database.StringSetAsync($"key:{i}", i).WaitAsync(deadline.Token);
        for (var i = 0; i < 50; i++)
            Assert.Equal(i, (int)await database.StringGetAsync($"key:{i}").WaitAsync(deadline.Token));
    }
}
