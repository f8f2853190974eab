using Redis.Tests.Harness;
using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.ClusterNodes;

namespace Redis.Tests.Cluster;

/// <summary>
/// The replica gets no writes, and no answers to its pings. It still hears that its master has failed, and would get
/// the votes, so only its agent keeps it from being elected.
/// </summary>
public sealed class StaleElectionTests : IAsyncLifetime
{
    private const string Pong = "1";
    private const string NoPacket = "-1";

    private readonly ClusterPods _pods = new(RedisPersistence.Aof(RedisAofSync.Always));
    private string _replicationUser = "";

    private LocalPod Master => _pods.Of(0, 0);

    private LocalPod Replica => _pods.Of(0, 1);

    public async Task InitializeAsync()
    {
        await _pods.FillAsync();
        _replicationUser = (await _pods.CliAsync(Replica, "CONFIG", "GET", "masteruser"))["masteruser".Length..].Trim();
        await SetAsync("masteruser", "nobody");
        await _pods.CliAsync(Replica, "CLIENT", "KILL", "TYPE", "master");
        Assert.Equal("OK", await _pods.CliAsync(Replica, "DEBUG", "DROP-CLUSTER-PACKET-FILTER", Pong));

        Assert.Equal("OK", await _pods.CliAsync(Master, "SET", "{b}:late", "1"));
        await _pods.UntilAsync(DelaysElectionAsync);
        await Master.KillAsync(_pods.Deadline);
        await _pods.UntilAsync(async () => (await ReadNodesAsync()).ShardPeers.Single().IsFailing);
    }

    public async Task DisposeAsync() => await _pods.DisposeAsync();

    [Fact]
    public async Task Master_ReturnsWhileItIsFlagged_KeepsItsWrites()
    {
        await _pods.StartAsync(Master);
        await _pods.UntilReadyAsync(Master);

        await HealAsync();

        await _pods.UntilAsync(async () => !await DelaysElectionAsync());
        await _pods.UntilReadyAsync(Replica);
        Assert.True(await _pods.IsMasterAsync(Master));
        Assert.Equal("101", await _pods.CliAsync(Replica, "DBSIZE"));
    }

    [Fact]
    public async Task Master_StaysAwayAndTheAgentRestarts_IsAwaitedUntilAPersonPromotesTheReplica()
    {
        await Replica.StartAgentAsync(_pods.Deadline);
        await HealAsync();

        await _pods.UntilAsync(async () =>
            (await Replica.CallAsync(new AgentCall.CheckHealth(), _pods.Deadline)).Health!.AwaitedMaster is { } awaited
            && awaited.Reason.Contains("lacks writes that its master took over 10 s ago"));
        Assert.True(await DelaysElectionAsync());

        await _pods.CliAsync(Replica, "CLUSTER", "FAILOVER", "TAKEOVER");
        await _pods.UntilAsync(async () => !await DelaysElectionAsync());
        Assert.DoesNotContain("redisinfra", await _pods.CliAsync(Replica, "CONFIG", "GET", "proc-title-template"));
    }

    /// <summary>Redis only repeats an unanswered ping on a new link. A short timeout makes it open new links.</summary>
    private async Task HealAsync()
    {
        await SetAsync("masteruser", _replicationUser);
        await _pods.CliAsync(Replica, "DEBUG", "DROP-CLUSTER-PACKET-FILTER", NoPacket);
        await SetAsync("cluster-node-timeout", "200");
        await _pods.UntilAsync(async () =>
            (await ReadNodesAsync()).Lines.All(line => line.PingSentMs == 0 || IsDeadMaster(line)));
        await SetAsync("cluster-node-timeout", "2000");

        bool IsDeadMaster(NodeRecord line) => line.Ip == Master.Address && Master.Server is null;
    }

    private async Task<bool> DelaysElectionAsync() =>
        (await ReadNodesAsync()).Self!.Flags.HasFlag(NodeFlags.NoFailover);

    private async Task<NodeTable> ReadNodesAsync() =>
        NodeTable.Parse(await _pods.CliAsync(Replica, "CLUSTER", "NODES"));

    private async Task SetAsync(string name, string value) =>
        Assert.Equal("OK", await _pods.CliAsync(Replica, "CONFIG", "SET", name, value));
}
