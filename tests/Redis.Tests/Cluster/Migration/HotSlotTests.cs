using System.Diagnostics;
using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Redis.Info;
using Xunit.Abstractions;

namespace Redis.Tests.Cluster.Migration;

/// <summary>
/// Valkey 9.0.5 to 9.1.1 can't finish an atomic migration while clients write very much to its slots and io-threads are
/// on (valkey #4545). The write rate needs both cores, so no other test runs at the same time.
/// </summary>
[CollectionDefinition(nameof(HotSlotTests), DisableParallelization = true)]
[Collection(nameof(HotSlotTests))]
public sealed class HotSlotTests(ITestOutputHelper output)
{
    private const int WritesPerSecond = 40_000;

    /// <summary>Slot 3300, which the first shard owns.</summary>
    private const string Tag = "{b}";

    [PinnedServersTheory]
    [Trait("Category", "Soak")]
    [InlineData(TestServers.Valkey91)]
    public async Task RunAsync_HotSlot_MovesThereAndBack(string version)
    {
        await using var cluster = await MoveCluster.StartAsync(
            version: version, extra: ["--io-threads", "3", "--save", ""]);
        await cluster.Keys.FillAsync(4000);
        var lines = new List<string>();
        var options = new MoveOptions { Report = lines.Add, StallTimeout = TimeSpan.FromSeconds(30) };
        using var writers = Write(version, cluster.Master(0).Port, cluster.Master(3).Port);
        try
        {
            await IsHotAsync(cluster, shard: 0);
            // All slots of the shard must move. If the planner has a choice, it leaves the hot one where it is.
            await cluster.MoveAsync(new(cluster.Desired(4).WithWeights([0, 1, 1, 1])), options);
            await cluster.AssertAtRestAsync(0, 5461, 5461, 5461);
            await IsHotAsync(cluster, shard: 3);
            await cluster.MoveAsync(cluster.In, options);
            await IsHotAsync(cluster, shard: 0);
        }
        finally
        {
            writers.Kill(entireProcessTree: true);
        }

        lines.ForEach(output.WriteLine);
        await cluster.AssertAtRestAsync(5461, 5461, 5461, 0);
        await cluster.Keys.AssertAllAsync();
    }

    private async Task IsHotAsync(MoveCluster cluster, int shard)
    {
        var rate = 0L;
        while (rate < WritesPerSecond)
        {
            await Task.Delay(100, cluster.Token);
            rate = InfoText.Parse((await cluster.SendAsync(cluster.Master(shard), "INFO", "stats")).Text)
                .Number("instantaneous_ops_per_sec");
        }

        output.WriteLine($"shard {shard}: {rate} writes/s");
    }

    /// <summary>redis-benchmark ends at a redirect, so it is started at each port in turn.</summary>
    private static Process Write(string version, params int[] ports) => Process.Start(
        "timeout",
        [
            "600", "sh", "-c", $$"""
            while :; do for port in {{string.Join(' ', ports)}}; do
                "$0" -p $port -P 32 -c 16 -q -n 1000000000 -r 5000 \
                    SET "$1:__rand_int__" value-of-some-length > /dev/null 2>&1
            done; done
            """,
            new ServerBuild(version).PathOf("redis-benchmark"), Tag,
        ]);
}
