using System.Globalization;
using RedisInfra.Admin.Sentinel;
using RedisInfra.Admin.Servers;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Sentinel;

/// <summary>The switchover with which a drain gets the master off a member.</summary>
public sealed class SentinelSwitchoverTests : IAsyncLifetime
{
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(240));
    private SentinelServers _set = null!;

    public async Task InitializeAsync() => _set = await SentinelServers.StartAsync(_deadline.Token);

    public async Task DisposeAsync()
    {
        await _set.DisposeAsync();
        _deadline.Dispose();
    }

    [Fact]
    public async Task Handover_WhileClientsWrite_LosesNoAcknowledgedWrite()
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(_deadline.Token);
        var old = SentinelServers.At(_set.Servers[0]);
        var writing = WriteAsync(old, end.Token);
        var set = await _set.UntilAsync(_ => true, _deadline.Token);

        var done = await new SentinelSwitchover(_set.Nodes).RunAsync(set, _deadline.Token);
        await end.CancelAsync();
        var acknowledged = await writing;

        var counted = await _set.Nodes.AskServerAsync(done.To, _deadline.Token, "LLEN", "written");
        var role = await _set.Nodes.AskServerAsync(old, _deadline.Token, "ROLE");
        Assert.True(acknowledged > 0, "nothing was written");
        Assert.InRange(counted.Integer, acknowledged, acknowledged + 1); // the last one's reply may be lost
        Assert.Equal("slave", role.Items[0].Text);
        Assert.NotEqual(old, done.To);
    }

    [Fact]
    public async Task Handover_AReplicaStallsAfterTheLook_StopsAndWritesGoOn()
    {
        var old = SentinelServers.At(_set.Servers[0]);
        var set = await _set.UntilAsync(_ => true, _deadline.Token);
        _set.Servers[1].Suspend();

        var stopped = await Assert.ThrowsAsync<SentinelStoppedException>(
            () => new SentinelSwitchover(_set.Nodes).RunAsync(set, _deadline.Token));
        var written = await _set.Nodes.AskServerAsync(old, _deadline.Token, "SET", "key", "value");
        _set.Servers[1].Continue();

        Assert.Contains("The master is the same as before, and accepts writes.", stopped.Message);
        Assert.Equal("OK", written.Text);
    }

    /// <summary>How many writes were acknowledged, until the server takes no more.</summary>
    private async Task<int> WriteAsync(string endpoint, CancellationToken cancellationToken)
    {
        // Connections of its own: whoever writes waits while writes are held back.
        await using var connections = new ClusterConnections(new DirectConnector(), new ClusterAccess());
        var nodes = new SentinelNodes(connections, connections);
        for (var written = 0; ; written++)
        {
            try
            {
                await nodes.AskServerAsync(endpoint, cancellationToken, "RPUSH", "written",
                    written.ToString(CultureInfo.InvariantCulture));
            }
            catch (Exception failed) when (failed is RedisErrorException or RedisConnectionException
                or OperationCanceledException)
            {
                return written;
            }
        }
    }
}
