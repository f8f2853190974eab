using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;
using Xunit.Abstractions;

namespace Redis.Tests.Cluster.Migration;

/// <summary>Newer servers, which move slots by themselves: Redis 8.4, Valkey 9.</summary>
[Trait("Category", "Default")]
public sealed class AtomicTests(ITestOutputHelper output)
{
    [PinnedServersTheory]
    [InlineData(TestServers.Redis88, MigrationMethod.RedisImport)]
    [InlineData(TestServers.Valkey91, MigrationMethod.ValkeyMigrateSlots)]
    [InlineData(TestServers.Redis74, MigrationMethod.Windows)]
    public async Task RunAsync_OutAndInUnderLoad_TheBestMethodLosesNothing(string version, MigrationMethod method)
    {
        await using var cluster = await MoveCluster.StartAsync(replicas: 1, version: version);
        var target = await cluster.PreviewAsync(cluster.Out);
        await cluster.Keys.FillAsync(4000);
        await using var load = await cluster.StartLoadAsync();
        var nodes = cluster.Watch();

        var grown = await cluster.MoveAsync(cluster.Out with { Target = target }, nodes: nodes);
        await cluster.AssertAtRestAsync(4096, 4096, 4096, 4096);
        await cluster.Keys.AssertAllAsync();
        var shrunk = await cluster.MoveAsync(cluster.In, nodes: nodes);
        await cluster.AssertAtRestAsync(5461, 5461, 5461, 0);
        await cluster.Keys.AssertAllAsync();

        var report = await load.StopAsync(cluster.Token);
        output.WriteLine($"out {grown.Elapsed}, in {shrunk.Elapsed}: {report}");
        Assert.True(report.IsClean, report.ToString());
        Assert.Equal(method == MigrationMethod.Windows, nodes.Sent.Any(sent => sent.Is("MIGRATE")));
        Assert.Equal(4, (await cluster.ObserveAsync()).Live.Count(view => view.Self.IsMaster));
        Assert.Equal(4096, grown.Moves.Sum(move => move.Slots.Count));
        Assert.All(grown.Moves, move => Assert.InRange(move.Slots.Count, 1365, 1366));
    }

    [PinnedServersTheory]
    [InlineData(TestServers.Redis88)]
    [InlineData(TestServers.Valkey91)]
    public async Task RunAsync_WindowsAreAskedFor_WorkThereToo(string version)
    {
        await using var cluster = await MoveCluster.StartAsync(version: version);
        await cluster.Keys.FillAsync(800);
        var nodes = cluster.Watch();

        await cluster.MoveAsync(cluster.Some, new MoveOptions { Method = MigrationMethod.Windows }, nodes);

        Assert.Contains(nodes.Sent, sent => sent.IsSetSlot("NODE"));
        await cluster.AssertAtRestAsync();
        await cluster.Keys.AssertAllAsync();
    }

    [PinnedServersTheory]
    [InlineData(TestServers.Redis88)]
    [InlineData(TestServers.Valkey91)]
    public async Task RunAsync_CancelledAndKilled_TheNextRunFinishes(string version)
    {
        await using var cluster = await MoveCluster.StartAsync(version: version);
        await cluster.Keys.FillAsync(2000);
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(cluster.Token);
        var nodes = cluster.Watch();
        var small = new MoveOptions { MaxTaskBytes = 100_000 };
        var tasks = 0;
        nodes.Before = async batch =>
        {
            if (batch.Any(IsStart) && Interlocked.Increment(ref tasks) == 2)
                await cancel.CancelAsync();
        };
        await Assert.ThrowsAsync<MoveStoppedException>(
            () => new Rebalancer(nodes, cluster.Out, small).RunAsync(cancel.Token));
        var dying = cluster.Watch();
        dying.Before = batch =>
        {
            // The task has been begun, and nobody follows it.
            if (batch.Any(IsStart))
                dying.KillAfter(0);
            return Task.CompletedTask;
        };
        await Assert.ThrowsAsync<KilledException>(() => cluster.MoveAsync(cluster.Out, small, dying));

        await cluster.MoveAsync(cluster.Out);

        await cluster.AssertAtRestAsync(4096, 4096, 4096, 4096);
        await cluster.Keys.AssertAllAsync();
        Assert.DoesNotContain(nodes.Sent.Concat(dying.Sent), sent => sent.Is("CLUSTER", "SETSLOT"));
    }

    /// <summary>
    /// From failover-granted on the target may own the slots: a source whose job is cancelled then takes writes that
    /// are lost as soon as it hears of that. The target is held back by the server's own switch for tests.
    /// </summary>
    [PinnedServersTheory]
    [InlineData(TestServers.Valkey91)]
    public async Task RunAsync_CancelledWhenTheSourceHasGivenItsWord_WaitsForTheEnd(string version)
    {
        await using var cluster = await MoveCluster.StartAsync(version: version);
        await cluster.Keys.FillAsync(400);
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(cluster.Token);
        var nodes = cluster.Watch();
        await HoldTakeOverAsync(cluster, true);
        Member? source = null;
        nodes.After = async (batch, replies) =>
        {
            if (source is null && replies.Any(reply => States(reply).Contains("failover-granted")))
            {
                source = batch[0].Member;
                await cancel.CancelAsync();
            }
            // It has refused: the end may come.
            if (batch.Any(sent => sent.Is("EVAL")))
                await HoldTakeOverAsync(cluster, false);
            return replies;
        };

        await Assert.ThrowsAsync<MoveStoppedException>(
            () => new Rebalancer(nodes, cluster.Some).RunAsync(cancel.Token));

        Assert.NotNull(source);
        Assert.Contains(nodes.Sent, sent => sent.Is("EVAL"));
        var states = States(await cluster.SendAsync(source, "CLUSTER", "GETSLOTMIGRATIONS"));
        Assert.All(states, state => Assert.Equal("success", state));
        await cluster.MoveAsync(cluster.Some);
        await cluster.AssertAtRestAsync();
        await cluster.Keys.AssertAllAsync();
    }

    /// <summary>Hazard 20. The servers' own pause is 1 s here. A pause that stays so is like a longer hang.</summary>
    [PinnedServersTheory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task RunAsync_TheDestinationTakesOverLate_WritersWait_OrTheLossIsReported(bool isLengthened)
    {
        var (isLate, failure) = await MoveWhileTheDestinationHangsAsync(isLengthened);

        // On a busy machine the hang can begin after both servers have given the migration up, which loses nothing.
        for (var attempt = 1; !isLengthened && !isLate && attempt < 3; attempt++)
        {
            Assert.Null(failure);
            (isLate, failure) = await MoveWhileTheDestinationHangsAsync(isLengthened);
        }

        Assert.Equal(!isLengthened, isLate);
        if (isLate)
            Assert.Contains("RI3258", $"{failure}");
        else
            Assert.Null(failure);
    }

    /// <summary>Before that nothing is lost by giving up, and the server does it.</summary>
    [PinnedServersTheory]
    [InlineData(TestServers.Valkey91)]
    public async Task RunAsync_CancelledBeforeThat_TheServerGivesItUp(string version)
    {
        await using var cluster = await MoveCluster.StartAsync(version: version);
        await cluster.Keys.FillAsync(400);
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(cluster.Token);
        var nodes = cluster.Watch();
        foreach (var member in cluster.Members)
            await cluster.SendAsync(member, "DEBUG", "SLOTMIGRATION", "PREVENT-PAUSE", "1");
        nodes.Before = async batch =>
        {
            if (batch.Any(IsStart))
                await cancel.CancelAsync();
        };

        await Assert.ThrowsAsync<MoveStoppedException>(
            () => new Rebalancer(nodes, cluster.Some).RunAsync(cancel.Token));

        Assert.Contains(nodes.Sent, IsStart);
        foreach (var start in nodes.Sent.Where(IsStart))
            Assert.Equal(["cancelled"], States(await cluster.SendAsync(start.Member, "CLUSTER", "GETSLOTMIGRATIONS")));
        await cluster.AssertAtRestAsync();
        await cluster.Keys.AssertAllAsync();
    }

    /// <summary>No server gets more tasks at a time than it accepts, whatever the plan.</summary>
    [PinnedServersTheory]
    [InlineData(TestServers.Redis88)]
    [InlineData(TestServers.Valkey91)]
    public async Task RunAsync_SeveralSourcesAndDestinations_AreMatched(string version)
    {
        await using var cluster = await MoveCluster.StartAsync(version: version);
        await cluster.Keys.FillAsync(800);

        var outcome = await cluster.MoveAsync(new(cluster.Desired(4).WithWeights([1, 1, 5, 5])));

        Assert.True(outcome.Moves.Length >= 3);
        await cluster.AssertAtRestAsync();
        await cluster.Keys.AssertAllAsync();
    }

    /// <summary>
    /// Servers that can't log in to each other. This program can, so it moves the keys, unless the user has chosen a
    /// method.
    /// </summary>
    [PinnedServersTheory]
    [InlineData(null)]
    [InlineData(MigrationMethod.ValkeyMigrateSlots)]
    public async Task RunAsync_TheServersTaskFails_SaysWhyAndUsesWindows(MigrationMethod? chosen)
    {
        const string Password = "correct-horse";
        await using var cluster = await MoveCluster.StartAsync(version: TestServers.Valkey91,
            access: new ClusterAccess { Password = Password }, extra: ["--requirepass", Password]);
        await cluster.Keys.FillAsync(400);
        var nodes = cluster.Watch();
        var output = new List<string>();
        var options = new MoveOptions { Method = chosen, Report = output.Add };

        if (chosen is null)
        {
            await cluster.MoveAsync(cluster.Some, options, nodes);
            Assert.Contains(output, text => text.EndsWith("so slots now move with MIGRATE, which is slower"));
            await cluster.AssertAtRestAsync();
        }
        else
        {
            var stopped = await Assert.ThrowsAsync<MoveStoppedException>(
                () => cluster.MoveAsync(cluster.Some, options, nodes));
            Assert.Contains("RI3254", stopped.Message);
            Assert.DoesNotContain(nodes.Sent, sent => sent.Is("CLUSTER", "SETSLOT") || sent.Is("MIGRATE"));
        }

        await cluster.Keys.AssertAllAsync();
    }

    [PinnedServersTheory]
    [InlineData(TestServers.Valkey91)]
    public async Task RunAsync_MigrationHangs_CancelsItAndUsesWindows(string version)
    {
        await using var cluster = await MoveCluster.StartAsync(version: version);
        await cluster.Keys.FillAsync(4000);
        await cluster.SendAsync(cluster.Master(0), "DEBUG", "SLOTMIGRATION", "PREVENT-PAUSE", "1");
        var output = new List<string>();

        await cluster.MoveAsync(
            cluster.Some, new MoveOptions { Report = output.Add, StallTimeout = TimeSpan.FromSeconds(20) });

        Assert.Contains(output, text => text.Contains("made no progress") && text.Contains("now move with MIGRATE"));
        await cluster.AssertAtRestAsync();
        await cluster.Keys.AssertAllAsync();
    }

    /// <returns>Whether the destination has finished a migration that its source has given up, and the error.</returns>
    private static async Task<(bool IsLate, Exception? Failure)> MoveWhileTheDestinationHangsAsync(bool isLengthened)
    {
        const string Pause = "cluster-manual-failover-timeout";
        await using var cluster = await MoveCluster.StartAsync(
            version: TestServers.Valkey91, extra: [$"--{Pause}", "500"]);
        await cluster.Keys.FillAsync(400);
        var nodes = cluster.Watch();
        await HoldTakeOverAsync(cluster, true);

        // Several sources may be paused at the same moment, but the destination must only hang once.
        var hanging = new Lazy<Task>(HangAsync);
        nodes.Before = batch => isLengthened || !batch.Any(IsStart) ? Task.CompletedTask
            : cluster.SendAsync(batch[0].Member, "CONFIG", "SET", Pause, "500");
        nodes.After = (batch, replies) =>
        {
            if (replies.Any(reply => States(reply).Contains("failover-granted")))
                _ = hanging.Value;
            return Task.FromResult(replies);
        };

        var failure = await Record.ExceptionAsync(() => cluster.MoveAsync(cluster.Some, nodes: nodes));

        Assert.True(hanging.IsValueCreated, $"{failure}");
        await hanging.Value;
        Assert.Equal("500", (await cluster.SendAsync(cluster.Master(0), "CONFIG", "GET", Pause)).Items[1].Text);
        var jobs = new List<SlotTaskState>();
        var dialect = SlotTaskDialect.For(MigrationMethod.ValkeyMigrateSlots);
        foreach (var member in cluster.Members)
            jobs.AddRange(dialect.Read(await cluster.SendAsync(member, "CLUSTER", "GETSLOTMIGRATIONS")));
        var isLate = jobs.GroupBy(job => job.Id).Any(ends => ends.Any(job => job.IsDone) && ends.Any(HasFailed));
        return (isLate, failure);

        static bool HasFailed(SlotTaskState job) => job is { HasEnded: true, IsDone: false };

        Task HangAsync() => cluster.Nodes.SendAsync(
            cluster.Master(3),
            [RespCommand.Create("DEBUG", "SLEEP", "2"), RespCommand.Create(
                "DEBUG", "SLOTMIGRATION", "PREVENT-FAILOVER", "0")],
            new() { Timeout = TimeSpan.FromSeconds(30) }, cluster.Token);
    }

    private static Task HoldTakeOverAsync(MoveCluster cluster, bool isHeld) => cluster.SendAsync(
        cluster.Master(3), "DEBUG", "SLOTMIGRATION", "PREVENT-FAILOVER", isHeld ? "1" : "0");

    /// <summary>The states of all jobs that a reply tells of.</summary>
    private static List<string> States(RespValue reply) =>
        [.. reply.Items.Select(job => job.Items.SkipWhile(field => field.Text != "state").Skip(1))
            .SelectMany(rest => rest.Take(1)).Select(state => state.Text)];

    private static bool IsStart(SentCommand sent) =>
        sent.Is("CLUSTER", "MIGRATION", "IMPORT") || sent.Is("CLUSTER", "MIGRATESLOTS");
}
