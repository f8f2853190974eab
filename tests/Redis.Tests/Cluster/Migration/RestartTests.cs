using Redis.Tests.Harness;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace Redis.Tests.Cluster.Migration;

/// <summary>Hazard 18: a source restarts from a file that is older than the move.</summary>
public sealed class RestartTests
{
    [Fact]
    public async Task RunAsync_TheOwnerHasAllKeysThatCameBack_DeletesTheCopies()
    {
        await using var cluster = await MoveCluster.StartAsync();
        await MoveAsync(cluster, keys: 150_000);
        await RestartSourceAsync(cluster);

        var outcome = await cluster.MoveAsync(cluster.Out);

        Assert.Empty(outcome.Moves);
        await cluster.AssertAtRestAsync(4096, 4096, 4096, 4096);
        await cluster.Keys.AssertAllAsync();
    }

    [Fact]
    public async Task RunAsync_OneWasDeletedAtTheOwner_RefusesUntilItIsDeletedThereToo()
    {
        await using var cluster = await MoveCluster.StartAsync();
        var key = await MoveAsync(cluster, keys: 1000);
        await cluster.SendAsync(cluster.Master(3), "DEL", key);
        await RestartSourceAsync(cluster);

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => cluster.MoveAsync(cluster.Out));

        Assert.StartsWith($"RI3218 slots {KeySlot.Compute(key)}:", refused.Message);
        await cluster.AskingAsync(cluster.Master(0), "DEL", key);
        await cluster.MoveAsync(cluster.Out);
        Assert.Equal(0, (await cluster.SendAsync(cluster.Master(3), "EXISTS", key)).Integer);
    }

    [PinnedServersTheory]
    [InlineData(TestServers.Redis88)]
    [InlineData(TestServers.Valkey91)]
    public async Task RunAsync_NewerServers_BringNoDeletedKeyBack(string version)
    {
        await using var cluster = await MoveCluster.StartAsync(version: version);
        var key = await MoveAsync(cluster, keys: 1000);
        await cluster.SendAsync(cluster.Master(3), "DEL", key);
        await RestartSourceAsync(cluster);

        await cluster.MoveAsync(cluster.Out);

        Assert.Equal(0, (await cluster.SendAsync(cluster.Master(3), "EXISTS", key)).Integer);
    }

    /// <returns>A key that has moved from the first master, whose file still has it.</returns>
    private static async Task<string> MoveAsync(MoveCluster cluster, int keys)
    {
        await cluster.Keys.FillAsync(keys);
        await cluster.SendAsync(cluster.Master(0), "SAVE");
        var outcome = await cluster.MoveAsync(cluster.Out);
        // Depending on the sampled sizes, the old masters may exchange slots too.
        var moved = outcome.Moves.Single(move => move.From == cluster.Master(0) && move.To == cluster.Master(3));
        foreach (var slot in moved.Slots)
        {
            if ((await cluster.SendAsync(moved.To, "CLUSTER", "GETKEYSINSLOT", $"{slot}", "1")).Items is [var key])
                return key.Text;
        }
        throw new InvalidOperationException("no key has moved");
    }

    private static async Task RestartSourceAsync(MoveCluster cluster)
    {
        cluster.Servers.Of(cluster.Master(0)).Restart("--cluster-node-timeout", "5000");
        while (await cluster.Nodes.ObserveAsync(cluster.Master(0), cluster.Token)
            is not NodeView.Live { IsStateOk: true })
        {
            await Task.Delay(20, cluster.Token);
        }
    }
}
