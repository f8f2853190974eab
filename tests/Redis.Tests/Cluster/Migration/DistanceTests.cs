using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Redis.Slots;

namespace Redis.Tests.Cluster.Migration;

/// <summary>What a move sends, near the servers and far from them.</summary>
public sealed class DistanceTests
{
    private const int Moved = SlotRange.SlotCount / 4;

    [Fact]
    public async Task RunAsync_FarAway_SendsManySlotsInARoundTrip_AndDoesNotTellEveryMaster()
    {
        await using var cluster = await MoveCluster.StartAsync();
        await cluster.Keys.FillAsync(10_000);
        var nodes = cluster.Watch();
        var roundTrips = 0;
        nodes.Before = _ =>
        {
            Interlocked.Increment(ref roundTrips);
            return Task.Delay(50);
        };

        await cluster.MoveAsync(cluster.Out, nodes: nodes);

        Assert.InRange(roundTrips, 1, Moved / 4);
        Assert.InRange(nodes.Sent.Count(sent => sent.IsSetSlot("NODE")), 2 * Moved, 3 * Moved);
        await cluster.AssertAtRestAsync(Moved, Moved, Moved, Moved);
        await cluster.Keys.AssertAllAsync();
    }

    /// <summary>Hazard 9: the small keys before them have made the batches long.</summary>
    [Fact]
    public async Task RunAsync_ManyLargeKeysInOneSlot_MovesFewAtATime()
    {
        await using var cluster = await MoveCluster.StartAsync();
        await cluster.Keys.FillAsync(4000);
        var tag = await cluster.UnusedTagAsync(cluster.Master(0));
        for (var i = 0; i < 60; i++)
            await cluster.SendAsync(cluster.Master(0), "SETRANGE", $"large:{{{tag}}}:{i}", "1000000", "x");
        var nodes = cluster.Watch();

        await cluster.MoveAsync(
            new(cluster.Desired(4).WithWeights([0, 1, 1, 1])), new() { Budget = TimeSpan.FromMilliseconds(10) }, nodes);

        var most = nodes.Sent.Where(sent => sent.Is("MIGRATE"))
            .Max(sent => sent.Words.Count(word => word.StartsWith("large:", StringComparison.Ordinal)));
        Assert.InRange(most, 1, 10);
    }

    /// <summary>Hazard 17: with few keys in each slot, many MIGRATEs would fit into a batch.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(50)]
    public async Task RunAsync_TheDestinationHangs_TheSourceWaitsLessThanTheNodeTimeout(int roundTripMs)
    {
        await using var cluster = await MoveCluster.StartAsync();
        await cluster.Keys.FillAsync(10_000);
        var (nodes, destination) = (cluster.Watch(), cluster.Servers.Of(cluster.Master(3)));
        var waitedMs = 0;
        nodes.Before = async batch =>
        {
            await Task.Delay(roundTripMs);
            if (waitedMs == 0 && batch.Count(sent => sent.Is("MIGRATE")) > 1)
                destination.Suspend();
        };
        nodes.After = (batch, replies) =>
        {
            var timeouts = batch.Where((_, i) => replies[i].ErrorCode == "IOERR").Sum(sent => int.Parse(sent.Words[5]));
            waitedMs = Math.Max(waitedMs, timeouts);
            if (timeouts > 0)
                destination.Continue();
            return Task.FromResult(replies);
        };

        await cluster.MoveAsync(cluster.Some, new MoveOptions { MaxSources = 1 }, nodes);

        Assert.InRange(waitedMs, 1, (await cluster.ViewAsync(cluster.Master(0))).NodeTimeoutMs);
        await cluster.Keys.AssertAllAsync();
    }
}
