using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Model.Cluster.Rebalancing;

namespace Redis.Tests.Cluster.Migration;

/// <summary>A move reports its progress, is cancelled, or dies anywhere.</summary>
public sealed class ControlTests
{
    private const string KillsVariable = "REDISINFRA_KILLS";
    private const int FewKills = 6;

    [Fact]
    public async Task RunAsync_CancelledInTheMiddle_TheNextRunFinishes()
    {
        await using var cluster = await MoveCluster.StartAsync();
        await cluster.Keys.FillAsync(2000);
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(cluster.Token);
        var nodes = cluster.Watch();
        var migrates = 0;
        nodes.Before = async batch =>
        {
            if (batch.Any(sent => sent.Is("MIGRATE")) && ++migrates == 3)
                await cancel.CancelAsync();
        };

        var stopped = await Assert.ThrowsAsync<MoveStoppedException>(
            () => new Rebalancer(nodes, cluster.Out).RunAsync(cancel.Token));

        Assert.Contains("RI3254", stopped.Message);
        Assert.Contains("it was cancelled", stopped.Message);
        await cluster.MoveAsync(cluster.Out);
        await cluster.AssertAtRestAsync(4096, 4096, 4096, 4096);
        await cluster.Keys.AssertAllAsync();
    }

    [Fact]
    public async Task RunAsync_Finished_TheLastProgressHasAllSlotsAndKeys()
    {
        await using var cluster = await MoveCluster.StartAsync();
        await cluster.Keys.FillAsync(2000);
        MoveProgress? last = null;

        var outcome = await cluster.MoveAsync(cluster.Some, new MoveOptions { Progress = seen => last = seen });

        var totals = outcome.Totals;
        Assert.NotNull(last);
        Assert.Equal((totals.Slots, totals.Slots, totals.Keys), (last.SlotsDone, last.SlotsTotal, last.KeysDone));
    }

    /// <summary>
    /// kill -9 of our process after any command, and in the middle of a pipeline. More of them:
    /// REDISINFRA_KILLS=50 ./redisinfra test migration.
    /// </summary>
    [Fact]
    public async Task RunAsync_KilledAnywhere_TheNextRunFinishes()
    {
        await using var cluster = await MoveCluster.StartAsync();
        await cluster.Keys.FillAsync(3000);
        await using var load = await cluster.StartLoadAsync(ratePerSecond: 300);
        var kills = int.TryParse(Environment.GetEnvironmentVariable(KillsVariable), out var many) ? many : FewKills;
        var random = new Random(20261126);
        for (var kill = 0; kill < kills; kill++)
        {
            var request = kill % 2 == 0 ? cluster.Some : cluster.In;
            await KilledAsync(cluster, request, random.Next(1, 900));

            await cluster.MoveAsync(request, new MoveOptions { MaxWindowSlots = 32 });

            await cluster.AssertAtRestAsync();
            await cluster.Keys.AssertAllAsync();
        }
        var report = await load.StopAsync(cluster.Token);
        Assert.True(report.IsClean, report.ToString());
    }

    /// <summary>A process with connections of its own, which go with it, and with them what was only begun.</summary>
    private static async Task KilledAsync(MoveCluster cluster, RebalanceRequest request, int commands)
    {
        await using var connections = cluster.Servers.Connect(cluster.Access);
        var nodes = new WatchedNodes(connections);
        // Looking takes up to 17,000 commands; then some hundreds follow that matter.
        nodes.Before = batch =>
        {
            if (!batch.Any(sent => sent.IsSetSlot("IMPORTING")))
                return Task.CompletedTask;
            nodes.Before = null;
            nodes.KillAfter(commands);
            return Task.CompletedTask;
        };
        try
        {
            await cluster.MoveAsync(request, new MoveOptions { MaxWindowSlots = 32 }, nodes);
        }
        catch (KilledException)
        {
            // As meant. A run that was shorter has come to its end.
        }
    }
}
