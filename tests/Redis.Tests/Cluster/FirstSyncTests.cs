using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Removal;
using RedisInfra.Components;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Removal;

namespace Redis.Tests.Cluster;

/// <summary>
/// A master fails while a former replica of another master waits for its first full sync. That member has none of the
/// shard's keys, so neither Redis nor an agent may promote it.
/// </summary>
public sealed class FirstSyncTests
{
    /// <summary>An election begins within two seconds, and an ordinary delay of it ends after four.</summary>
    private static readonly TimeSpan s_electionTime = TimeSpan.FromSeconds(8);

    [PinnedServersTheory]
    [InlineData(TestServers.System)]
    [InlineData(TestServers.Redis88)]
    [InlineData(TestServers.Valkey91)]
    public async Task Drain_TheNewShardFailsBeforeTheSync_TheMemberIsNotElected(string version)
    {
        await using var pods = new ClusterPods(RedisPersistence.Aof(RedisAofSync.Always), version: version);
        await pods.FillAsync();

        await MoveToFirstShardAsync(pods);

        await AssertShardSurvivesAsync(pods, pods.Of(1, 1));
    }

    /// <summary>The master's agent promotes the replica with the highest offset, which the old shard has.</summary>
    [Fact]
    public async Task Drain_TheNewMasterLosesItsDiskBeforeTheSync_ItsOwnReplicaIsPromoted()
    {
        await using var pods = new ClusterPods(RedisPersistence.Aof(RedisAofSync.Always));
        await pods.FillAsync();
        Assert.Equal("OK", await pods.CliAsync(pods.Of(1, 0), "SET", "{c}:large", new string('x', 50_000)));
        await MoveToFirstShardAsync(pods);

        await pods.LoseAsync(pods.Of(0, 0));
        await pods.StartAsync(pods.Of(0, 0));

        await AssertHasKeysAsync(pods);
    }

    /// <summary>Valkey changes the replica's master by itself when the stray becomes a replica.</summary>
    [Fact]
    public async Task ReplicaOfAStray_TheShardFailsBeforeTheSync_IsNotElected()
    {
        await using var pods = new ClusterPods(RedisPersistence.Aof(RedisAofSync.Always));
        await pods.FillAsync();
        var (master, stray, replica) = (pods.Of(0, 0), pods.Of(1, 1), pods.Of(2, 1));
        await pods.CliAsync(stray, "CLUSTER", "RESET", "SOFT");
        await pods.CliAsync(stray, "CLUSTER", "MEET", master.Address, "6379");
        await ReplicateAsync(pods, replica, stray);
        await pods.UntilAsync(async () => await pods.CliAsync(replica, "DBSIZE") == "0");
        ListInFirstShard(pods, stray, replica);
        await pods.UntilAsync(async () =>
            (await replica.GetAsync(PodLayout.ReadyPath, pods.Deadline)).Output.Contains("doesn't copy"));

        await DelaySyncsAsync(pods, master);
        await ReplicateAsync(pods, replica, master);

        await AssertShardSurvivesAsync(pods, replica);
    }

    /// <summary>The second shard's replica changes to the first shard, and doesn't get its keys.</summary>
    private static async Task MoveToFirstShardAsync(ClusterPods pods)
    {
        await DelaySyncsAsync(pods, pods.Of(0, 0));
        ListInFirstShard(pods, pods.Of(1, 1));
        var request = RemovalRequest.Create(
            "cache", pods.Desired.Members, leaving: new HashSet<string>(),
            changing: new Dictionary<string, int> { ["cache-1-1"] = 0 });
        var options = new DrainOptions
        {
            CallAgent = (_, call, cancellationToken) => pods.Of(1, 1).CallAsync(call, cancellationToken),
        };
        await new ClusterDrainer(pods.Connections, request, options).RunAsync(pods.Deadline);
    }

    /// <summary>Kills both copies of the first shard, and starts them again after the time for an election.</summary>
    private static async Task AssertShardSurvivesAsync(ClusterPods pods, LocalPod newcomer)
    {
        LocalPod[] copies = [pods.Of(0, 1), pods.Of(0, 0)];
        await Task.WhenAll(copies.Select(pod => pod.KillAsync(pods.Deadline)));
        await pods.UntilAsync(async () => (await pods.CliAsync(newcomer, "CLUSTER", "NODES")).Contains("master,fail "));

        var time = pods.Connections.Time;
        var failedAt = time.GetTimestamp();
        await pods.UntilAsync(async () =>
            await pods.IsMasterAsync(newcomer) || time.GetElapsedTime(failedAt) > s_electionTime);
        await pods.StartAsync(copies);

        await AssertHasKeysAsync(pods);
        await pods.UntilAsync(async () => await pods.CliAsync(newcomer, "DBSIZE") == "100"
            && (await pods.CliAsync(newcomer, "CONFIG", "GET", "cluster-replica-no-failover")).EndsWith("\nno"));
    }

    private static async Task AssertHasKeysAsync(ClusterPods pods)
    {
        await pods.UntilReadyAsync(pods.Of(0, 0));
        await pods.UntilAsync(async () => int.TryParse(await pods.CountKeysAsync(0), out _));
        Assert.Equal("100", await pods.CountKeysAsync(0));
    }

    private static async Task DelaySyncsAsync(ClusterPods pods, LocalPod master) =>
        Assert.Equal("OK", await pods.CliAsync(master, "CONFIG", "SET", "repl-diskless-sync-delay", "1000"));

    private static async Task ReplicateAsync(ClusterPods pods, LocalPod replica, LocalPod master)
    {
        var id = await pods.CliAsync(master, "CLUSTER", "MYID");
        await pods.UntilAsync(async () => await pods.CliAsync(replica, "CLUSTER", "REPLICATE", id) == "OK");
    }

    private static void ListInFirstShard(ClusterPods pods, params LocalPod[] moved)
    {
        var members = pods.All.Select((pod, at) => new ListedMember(moved.Contains(pod) ? 0 : at / 2, pod.Address));
        foreach (var pod in pods.All)
            ClusterPods.Join(pod, members);
    }
}
