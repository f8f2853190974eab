using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Info;

namespace Redis.Tests.Cluster.Migration;

/// <summary>Hazard 23: Redis below 8.12 finishes an import although it has rejected the imported commands.</summary>
[Trait("Category", "Default")]
public sealed class RejectedImportTests
{
    private const string MinReplicas = "min-replicas-to-write";
    private const string ErrorBehavior = "propagation-error-behavior";

    [PinnedServersTheory]
    [InlineData(TestServers.Redis88)]
    [InlineData(TestServers.Valkey91)]
    public async Task RunAsync_DestinationLosesTheReplicaThatItNeeds_KeepsEveryKey(string version)
    {
        await using var cluster = await MoveCluster.StartAsync(replicas: 1, version: version);
        await cluster.Keys.FillAsync(2000);
        foreach (var member in cluster.Members)
            await cluster.SendAsync(member, "CONFIG", "SET", MinReplicas, "1");
        var destination = cluster.Master(3);
        var replica = cluster.Members.Single(member => member is { Shard: 3, Index: 1 });
        var nodes = cluster.Watch();
        var outage = Task.CompletedTask;
        var transfers = 0;
        nodes.Before = async batch =>
        {
            if (!batch.Any(IsTransfer) || Interlocked.Increment(ref transfers) > 1)
                return;

            await cluster.SendAsync(replica, "CONFIG", "SET", "masterauth", "wrong");
            await cluster.SendAsync(destination, "CLIENT", "KILL", "TYPE", "replica");
            outage = EndOutageAsync();
        };

        await cluster.MoveAsync(cluster.Out, nodes: nodes);

        await outage;
        await cluster.AssertAtRestAsync(4096, 4096, 4096, 4096);
        await cluster.Keys.AssertAllAsync();

        async Task EndOutageAsync()
        {
            while ((await InfoAsync(cluster, destination)).Errors("NOREPLICAS") == 0)
                await Task.Delay(10, cluster.Token);
            await cluster.SendAsync(replica, "CONFIG", "SET", "masterauth", "");
        }
    }

    [PinnedServersTheory]
    [InlineData(TestServers.Redis88)]
    public async Task RunAsync_DestinationIsFencedAsAnImportStarts_KeepsEveryKey(string version)
    {
        await using var cluster = await MoveCluster.StartAsync(version: version, extra: ["--appendonly", "yes"]);
        await cluster.Keys.FillAsync(2000);
        var destination = cluster.Master(3);
        cluster.Servers.Of(destination).KeepRunning();

        await cluster.MoveAsync(cluster.Out, nodes: FenceAtImport(cluster, number: 2));

        await cluster.AssertAtRestAsync(4096, 4096, 4096, 4096);
        await cluster.Keys.AssertAllAsync();
        Assert.Equal("ignore", (await cluster.SendAsync(destination, "CONFIG", "GET", ErrorBehavior)).Items[1].Text);
    }

    /// <summary>Stopping a server without an AOF and replicas would lose all of its keys.</summary>
    [PinnedServersTheory]
    [InlineData(TestServers.Redis88, false)]
    [InlineData(TestServers.Redis88, true)]
    public async Task RunAsync_OnlyCopyIsFencedAsAnImportStarts_ReportsTheLoss(string version, bool isReplyLost)
    {
        await using var cluster = await MoveCluster.StartAsync(version: version);
        await cluster.Keys.FillAsync(2000);
        var nodes = FenceAtImport(cluster, number: 2);
        var imports = 0;
        nodes.After = (batch, replies) => isReplyLost && batch.Any(IsTransfer) && ++imports == 2
            ? throw new MoveTroubleException("the reply is lost")
            : Task.FromResult(replies);

        var stopped = await Assert.ThrowsAsync<MoveStoppedException>(
            () => cluster.MoveAsync(cluster.Out, nodes: nodes));

        var destination = cluster.Master(3).Name;
        Assert.Matches($@"RI3260 slots [-,\d ]+: {destination} .* rejected [\d,]+ commands", stopped.Message);
        Assert.Equal(2, nodes.Sent.Count(IsTransfer));
    }

    [PinnedServersTheory]
    [InlineData(TestServers.Redis88)]
    public async Task RunAsync_DestinationIsFencedBetweenImports_ContinuesWithMigrate(string version)
    {
        await using var cluster = await MoveCluster.StartAsync(version: version);
        await cluster.Keys.FillAsync(2000);
        var destination = cluster.Master(3);
        var nodes = cluster.Watch();
        var isFenced = false;
        nodes.After = async (batch, replies) =>
        {
            var hasEnded = batch.Any(sent => sent.Is("CLUSTER", "MIGRATION", "STATUS", "ID"))
                && replies[0].Items.Any(task => task.ToFields()["state"] == "completed");
            if (hasEnded && !isFenced)
            {
                isFenced = true;
                await cluster.SendAsync(destination, "CONFIG", "SET", MinReplicas, "98");
            }
            if (batch.Any(sent => sent.Is("MIGRATE")))
                await cluster.SendAsync(destination, "CONFIG", "SET", MinReplicas, "0");
            return replies;
        };

        await cluster.MoveAsync(cluster.Out, nodes: nodes);

        Assert.Contains(nodes.Sent, sent => sent.Is("MIGRATE"));
        await cluster.AssertAtRestAsync(4096, 4096, 4096, 4096);
        await cluster.Keys.AssertAllAsync();
    }

    [Fact]
    public async Task RunAsync_WindowIsInterruptedAndResumed_CountsEveryMovedKey()
    {
        await using var cluster = await MoveCluster.StartAsync();
        var request = cluster.Out with { Target = await cluster.PreviewAsync(cluster.Out) };
        await cluster.Keys.FillAsync(4000);
        var nodes = cluster.Watch();
        var commits = 0;
        nodes.Before = batch => batch.Any(IsCommitAtDestination) && Interlocked.Increment(ref commits) == 5
            ? throw new MoveTroubleException("the link is down")
            : Task.CompletedTask;

        var outcome = await cluster.MoveAsync(request, new MoveOptions { Method = MigrationMethod.Windows }, nodes);

        Assert.NotEqual(0, outcome.Resumed);
        Assert.Equal((await cluster.ViewAsync(cluster.Master(3))).KeyCount, outcome.Moves.Sum(move => move.Keys));

        bool IsCommitAtDestination(SentCommand sent) => sent.IsSetSlot("NODE") && sent.Member == cluster.Master(3);
    }

    private static WatchedNodes FenceAtImport(MoveCluster cluster, int number)
    {
        var nodes = cluster.Watch();
        var imports = 0;
        nodes.Before = async batch =>
        {
            if (batch.Any(IsTransfer) && Interlocked.Increment(ref imports) == number)
                await cluster.SendAsync(cluster.Master(3), "CONFIG", "SET", MinReplicas, "98");
        };
        return nodes;
    }

    private static async Task<InfoText> InfoAsync(MoveCluster cluster, Member member) =>
        InfoText.Parse((await cluster.SendAsync(member, "INFO", "errorstats")).Text);

    private static bool IsTransfer(SentCommand sent) =>
        sent.Is("MIGRATE") || sent.Is("CLUSTER", "MIGRATION", "IMPORT") || sent.Is("CLUSTER", "MIGRATESLOTS");
}
