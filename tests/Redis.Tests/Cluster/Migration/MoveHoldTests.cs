using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Components;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Redis.Slots;

namespace Redis.Tests.Cluster.Migration;

/// <summary>The third shard gives the slot of its keys to the first shard, with real agents.</summary>
public sealed class MoveHoldTests
{
    private static readonly SlotSet s_moved = SlotSet.FromSlots(15495);
    private static readonly RedisPersistence s_aof = RedisPersistence.Aof(RedisAofSync.EverySecond);

    [PinnedServersTheory]
    [InlineData(TestServers.System)]
    [InlineData(TestServers.Redis88)]
    [InlineData(TestServers.Valkey91)]
    public async Task Run_IsKilledWithADestinationThatIsAhead_LosesNoKeyAndLeavesNothing(string version)
    {
        await using var pods = new ClusterPods(s_aof, version: version);
        await pods.FillAsync();
        var settings = await ReadSettingsAsync(pods);
        var (master, replica) = (pods.Of(0, 0), pods.Of(0, 1));
        var slots = (await ReadNodesAsync(pods, pods.Of(2, 0))).Self!.Slots.Count;
        using var run = CancellationTokenSource.CreateLinkedTokenSource(pods.Deadline);
        var moving = MoveAsync(pods, new() { CallAgent = CallAndStallAsync }, run.Token);

        await pods.UntilAsync(async () => (await ReadNodesAsync(pods, pods.Of(2, 0))).Self!.Slots.Count < slots);
        Assert.EndsWith("always", await pods.CliAsync(master, "CONFIG", "GET", "appendfsync"));
        await master.KillAsync(pods.Deadline);
        await run.CancelAsync();
        await Assert.ThrowsAsync<MoveStoppedException>(() => moving);

        await pods.UntilAsync(async () =>
            (await replica.CallAsync(new AgentCall.CheckHealth(), pods.Deadline)).Health!.AwaitedMaster is { } awaited
            && awaited.Reason.Contains("may lack keys of the slots"));
        await pods.StartAsync(master);
        await pods.CliAsync(replica, "CONFIG", "SET", "masteruser", PodLayout.ReplicaUser);
        await pods.UntilAsync(() => Task.FromResult(!pods.All.Any(pod => File.Exists(pod.PathOf(PodLayout.MoveHold)))));
        await pods.UntilAsync(async () => await ReadSettingsAsync(pods) == settings);

        Assert.True(await pods.IsMasterAsync(master));
        await pods.UntilAsync(async () => int.TryParse(await pods.CountKeysAsync(2), out _));
        Assert.Equal("100", await pods.CountKeysAsync(2));

        // A killed run makes no more calls.
        async Task<AgentReply> CallAndStallAsync(string pod, AgentCall call, CancellationToken cancellationToken)
        {
            if (run.IsCancellationRequested)
                return new(AgentOutcome.Unavailable);
            var reply = await AgentsOf(pods)(pod, call, cancellationToken);
            if (pod == "cache-0-1")
            {
                await pods.CliAsync(replica, "CONFIG", "SET", "masteruser", "nobody");
                await pods.CliAsync(replica, "CLIENT", "KILL", "TYPE", "master");
            }

            return reply;
        }
    }

    [PinnedServersTheory]
    [InlineData(TestServers.Redis88)]
    public async Task Run_Ends_LeavesNoHoldAndNoChangedDirective(string version)
    {
        await using var pods = new ClusterPods(s_aof, version: version);
        await pods.FillAsync();
        var settings = await ReadSettingsAsync(pods);

        await MoveAsync(pods, new() { CallAgent = AgentsOf(pods) }, pods.Deadline);

        Assert.DoesNotContain(pods.All, pod => File.Exists(pod.PathOf(PodLayout.MoveHold)));
        Assert.Equal(settings, await ReadSettingsAsync(pods));
    }

    [Fact]
    public async Task Run_TheAgentsKnowNoHold_MovesAndSaysSoOnce()
    {
        await using var pods = new ClusterPods(s_aof);
        await pods.FillAsync();
        List<string> notices = [];
        var options = new MoveOptions
        {
            CallAgent = (_, _, _) => Task.FromResult(AgentReply.UnknownCall),
            Notify = text => Task.Run(() => notices.Add(text)),
        };

        await MoveAsync(pods, options, pods.Deadline);

        Assert.Contains("are from an earlier version", Assert.Single(notices));
        Assert.Equal("100", await pods.CountKeysAsync(2));
    }

    private static AgentCaller AgentsOf(ClusterPods pods) => (name, call, cancellationToken) =>
    {
        var member = pods.Desired.Members.Single(member => member.Name == name);
        return pods.Of(member.Shard, member.Index).CallAsync(call, cancellationToken);
    };

    private static async Task MoveAsync(ClusterPods pods, MoveOptions options, CancellationToken cancellationToken)
    {
        var owned = await Task.WhenAll(Enumerable.Range(0, 3).Select(
            async shard => (await ReadNodesAsync(pods, pods.Of(shard, 0))).Self!.Slots));
        var target = new SlotTarget([owned[0].Union(s_moved), owned[1], owned[2].Except(s_moved)]);
        await new Rebalancer(pods.Connections, new(pods.Desired) { Target = target }, options)
            .RunAsync(cancellationToken);
    }

    private static async Task<NodeTable> ReadNodesAsync(ClusterPods pods, LocalPod pod) =>
        NodeTable.Parse(await pods.CliAsync(pod, "CLUSTER", "NODES"));

    private static async Task<string> ReadSettingsAsync(ClusterPods pods)
    {
        string[] command = ["CONFIG", "GET", "cluster-replica-no-failover", .. MigrationSettings.All];
        var replies = await Task.WhenAll(pods.All.Select(pod => pods.CliAsync(pod, command)));
        var settings = replies.SelectMany(reply => reply.Split('\n').Chunk(2).Select(pair => string.Join(' ', pair)));
        return string.Join('\n', settings.Order());
    }
}
