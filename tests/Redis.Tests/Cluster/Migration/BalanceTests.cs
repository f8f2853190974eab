using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Rebalancing.Reports;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;
using Xunit.Abstractions;

namespace Redis.Tests.Cluster.Migration;

/// <summary>Skewed data on real servers. The truth is MEMORY USAGE of every element of every key.</summary>
public sealed class BalanceTests(ITestOutputHelper output)
{
    private const int MiB = 1024 * 1024;

    [PinnedServersTheory]
    [InlineData(TestServers.System, SlotBalance.Slots)]
    [InlineData(TestServers.System, SlotBalance.Bytes)]
    [InlineData(TestServers.Redis74, SlotBalance.Bytes)]
    [InlineData(TestServers.Redis86, SlotBalance.Bytes)]
    [InlineData(TestServers.Redis88, SlotBalance.Slots)]
    [InlineData(TestServers.Redis88, SlotBalance.Bytes)]
    [InlineData(TestServers.Valkey91, SlotBalance.Bytes)]
    public async Task RunAsync_TagsAndZipfSizesOutAndIn_EvensTheFillAsPlanned(string version, SlotBalance balance)
    {
        await using var cluster = await MoveCluster.StartAsync(version: version);
        var first = cluster.Master(0);
        string[] tags = [await cluster.UnusedTagAsync(first), await cluster.UnusedTagAsync(first)];
        var hash = await cluster.UnusedTagAsync(first);
        var list = await cluster.UnusedTagAsync(first);
        await WriteAsync(cluster,
        [
            .. Enumerable.Range(1, 20_000).Select(rank => Set($"zipf:{rank}", 20 + (500_000 / rank))),
            .. Enumerable.Range(0, 30_000).Select(i => Set($"{{{tags[0]}}}:{i}", 50)),
            .. Enumerable.Range(0, 10).Select(i => Set($"{{{tags[1]}}}:{i}", 400_000)),
            // The first elements of these collections say little about the others.
            .. Enumerable.Range(0, 2000).Select(i => new[] { "HSET", hash, $"{i}", Text(i % 100 == 0 ? 200_000 : 70) }),
            .. Enumerable.Range(0, 300).Select(i => new[] { "RPUSH", list, Text(i < 200 ? 5000 : 30_000) }),
        ]);

        foreach (var request in new[] { cluster.Out, cluster.In }.Select(it => it with { Balance = balance }))
        {
            var before = await MeasureAsync(cluster);
            var rebalancer = new Rebalancer(cluster.Nodes, request);
            var planned = await rebalancer.PlanAsync(cluster.Token);
            output.WriteLine(string.Join('\n', PlanText.Lines(planned)));
            var plan = Assert.IsType<RebalanceResult.Steps>(planned).Plan;

            await cluster.MoveAsync(request with { Target = plan.Target });

            var after = await MeasureAsync(cluster);
            var masters = (await cluster.AssertAtRestAsync()).Live.Take(request.Desired.Shards.Length).ToList();
            Assert.Equal(plan.Target!.After, masters.Select(view => view.Self.Slots));
            Assert.Equal(before.Keys, after.Keys);
            var moved = plan.Moves.SelectMany(move => move.Slots).Sum(slot => before.Bytes[slot]);
            long[] fill = [.. masters.Select(view => view.Self.Slots.Sum(slot => after.Bytes[slot]))];
            output.WriteLine($"planned {plan.Bytes}, moved {moved}; fullest {fill.Max()}, mean {fill.Average():0}");
            Assert.InRange(plan.Bytes, moved * 0.8, moved * 1.2);
            Assert.InRange(fill.Max(), 0, fill.Average() * (balance == SlotBalance.Bytes ? 1.1 : 1.25));
            Assert.IsType<RebalanceResult.Balanced>(await rebalancer.PlanAsync(cluster.Token));
        }
    }

    [PinnedServersTheory]
    [InlineData(TestServers.System)]
    [InlineData(TestServers.Redis74)]
    [InlineData(TestServers.Redis88)]
    [InlineData(TestServers.Valkey91)]
    public async Task PlanAsync_ManyEvenKeys_SamplesFewUntilALargeKeyHidesAmongThem(string version)
    {
        await using var cluster = await MoveCluster.StartAsync(version: version);
        await WriteAsync(cluster, [.. Enumerable.Range(0, 150_000).Select(i => Set($"key:{i:d9}", 100))]);
        var even = cluster.Watch();
        var skewed = cluster.Watch();

        var evenPlan = await new Rebalancer(even, cluster.Out).PlanAsync(cluster.Token);
        await WriteAsync(cluster, [Set("huge", 20 * MiB)]);
        var skewedPlan = await new Rebalancer(skewed, cluster.Out).PlanAsync(cluster.Token);

        Assert.Equal(4096, Assert.IsType<RebalanceResult.Steps>(evenPlan).Plan.Slots);
        Assert.InRange(even.Sent.Count(sent => sent.Is("MEMORY")), 1, 2000);
        Assert.Contains("The key “huge” is too large to balance", string.Join('\n', PlanText.Lines(skewedPlan)));
        string[] reads = ["INFO", "CLUSTER", "MEMORY", "SCAN", "TYPE", "CONFIG", "FUNCTION", "DBSIZE", "MULTI", "EXEC"];
        Assert.All(skewed.Sent, sent => Assert.Contains(reads, name => sent.Is(name)));
    }

    [Fact]
    public async Task PlanAsync_TheUserMayNotMeasureKeys_EstimatesByTheirNumbersAndSaysSo()
    {
        await using var cluster = await MoveCluster.StartAsync();
        await WriteAsync(cluster, [.. Enumerable.Range(0, 9000).Select(i => Set($"key:{i}", 2000))]);
        foreach (var member in cluster.Members)
            await cluster.SendAsync(member, "ACL", "SETUSER", "default", "-memory", "-scan");

        var planned = await new Rebalancer(cluster.Nodes, cluster.Out).PlanAsync(cluster.Token);

        var plan = Assert.IsType<RebalanceResult.Steps>(planned).Plan;
        Assert.InRange(plan.Bytes, plan.Keys * 1700, plan.Keys * 2400);
        Assert.Contains(plan.Warnings, warning => warning.Code == "RI3225");
    }

    private static string Text(int bytes) => new('x', bytes);

    private static string[] Set(string key, int bytes) => ["SET", key, Text(bytes)];

    private static async Task WriteAsync(MoveCluster cluster, string[][] commands)
    {
        foreach (var master in (await cluster.ObserveAsync()).Live)
        {
            var own = commands.Where(words => master.Self.Slots.Contains(KeySlot.Compute(words[1])));
            foreach (var batch in own.Select(words => RespCommand.Create(words)).Chunk(5000))
                await cluster.Nodes.ExecuteAsync(master.Member, batch, cluster.Token);
        }
    }

    private static async Task<(int Keys, long[] Bytes)> MeasureAsync(MoveCluster cluster)
    {
        var bytes = new long[SlotRange.SlotCount];
        var keys = 0;
        foreach (var master in (await cluster.ObserveAsync()).Live)
        {
            var owned = (await cluster.SendAsync(master.Member, "KEYS", "*")).Items.Select(key => key.Text)
                .Where(key => master.Self.Slots.Contains(KeySlot.Compute(key)));
            foreach (var batch in owned.Chunk(5000))
            {
                var sizes = await cluster.Nodes.ExecuteAsync(
                    master.Member, [.. batch.Select(key => RespCommand.Create("MEMORY", "USAGE", key, "SAMPLES", "0"))],
                    cluster.Token);
                foreach (var (key, size) in batch.Zip(sizes))
                    bytes[KeySlot.Compute(key)] += size.Integer;
                keys += batch.Length;
            }
        }

        return (keys, bytes);
    }
}
