using Redis.Tests.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Takeover;

/// <summary>Cleaning up after an unfinished takeover deletes only copies, and leaves no fence behind.</summary>
public sealed class UnfinishedTakeoverTests : TakeoverFixture
{
    [Theory]
    [InlineData("HSET precious a 1", "clients may have written")]
    [InlineData("TIME;HSET precious a 1", "clients may have written")]
    [InlineData("COPY a precious", "(COPY)")]
    [InlineData("SET precious 1;CONFIG RESETSTAT", "were reset")]
    [InlineData("SET precious 1;SAVE;restart", "has restarted")]
    public async Task ClientWritesToTheTargetAfterAKilledCopy_ItsKeyIsNotDeleted(string steps, string reason)
    {
        await using var old = await StartAsync(BackupTopology.Standalone);
        await using var desired = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        await old.SendAsync(0, "SET a 1");
        Assert.True(await scene.KillAsync(0));
        foreach (var step in steps.Split(';'))
        {
            if (step == "restart")
                await RestartAsync(desired);
            else
                await ReconnectedAsync(desired, step);
        }

        var plan = await scene.Run.PlanAsync(TimeSpan.Zero, Token);
        Assert.Contains(reason, Assert.Single(plan!.Refusals).Text);
        Assert.Contains(reason, await scene.RefusalAsync());

        Assert.Equal(1, (await ReconnectedAsync(desired, "EXISTS precious")).Integer);
        await ReconnectedAsync(desired, "FLUSHALL");
        Assert.Contains("Clients now use", await scene.Run.RunAsync(Token));
    }

    [Fact]
    public async Task TargetFailsOverAfterAKilledCopy_ItsKeysAreNotDeleted()
    {
        await using var old = await StartAsync(BackupTopology.Standalone);
        await using var desired = await BackedUpServers.StartAsync(BackupTopology.Sentinel, 1, 1, Token);
        using var scene = new TakeoverScene(old, desired, Token);
        await old.SendAsync(0, "SET a 1");
        Assert.True(await scene.KillAsync(0));
        await desired.SendAsync(0, "FAILOVER");
        await desired.UntilAsync(0, info => info.Text("master_link_status") == "up");

        Assert.Contains("has restarted or changed", await scene.RefusalAsync());

        Assert.Equal(1, (await desired.InfoAsync(1)).KeyCount);
    }

    [Fact]
    [Trait("Category", "Default")]
    public async Task CopyFailsAfterItHasRebuiltKeys_TheNextOneTellsItsOwnWritesFromAClients()
    {
        await using var old = await StartAsync(BackupTopology.Standalone);
        await using var desired = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        await SampleData.FillAsync(old);
        await desired.SendAsync(0, "CONFIG SET maxmemory 7mb appendonly no");
        scene.Report = message =>
        {
            if (message.StartsWith("waiting until", StringComparison.Ordinal))
                throw new IOException("a failure");
        };
        Assert.Contains("RI8014", await scene.RefusalAsync());

        Assert.Empty((await scene.Run.PlanAsync(TimeSpan.Zero, Token))!.Refusals);
        await ReconnectedAsync(desired, "RPUSH precious 1");
        Assert.Contains("(RPUSH)", await scene.RefusalAsync());
    }

    [Fact]
    public async Task GivenUpWhileFenced_TheSourceIsAsItWas()
    {
        await using var old = await StartAsync(BackupTopology.Standalone);
        await using var desired = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        var settings = await SettingsAsync(old);
        for (var steps = 1; await SettingsAsync(old) == settings; steps++)
            Assert.True(await scene.KillAsync(steps));

        await scene.Run.ForgetAsync(Token);

        Assert.Equal((settings, "", null), (await SettingsAsync(old), await WriteAsync(old), scene.Site.Record));
    }

    [Fact]
    public async Task TargetWithoutKeys_IsRefusedForALibraryOfAUser_ButNotForANote()
    {
        const string Library = "#!lua name=mine\nredis.register_function('mine', function() end)";
        await using var old = await StartAsync(BackupTopology.Standalone);
        await using var desired = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        await old.SendAsync(0, "SET a 1");
        await desired.SendAsync(0, [RespCommand.Create("FUNCTION", "LOAD", Library), ServerMarker.Move.Write("note")]);

        Assert.Contains("RI8011", await scene.RefusalAsync());
        await desired.SendAsync(0, "FUNCTION DELETE mine");
        await desired.SendAsync(0, "PING");
        await scene.Run.RunAsync(Token);

        Assert.Equal("1", (await desired.SendAsync(0, "GET a")).Text);
    }

    [Theory]
    [InlineData("off")]
    [InlineData("-config")]
    public async Task GivenUpWhileTheFenceCannotBeLifted_KeepsTheRecord_AndTheNextRunLiftsIt(string rule)
    {
        await using var old = await StartAsync(BackupTopology.Standalone);
        await using var desired = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        await scene.Run.RunAsync(Token);
        await ReconnectedAsync(desired, "FUNCTION DELETE redisinfra_takeover");
        scene.Site.Record = scene.Site.Record! with { Stage = TakeoverStage.Copying };
        await ReconnectedAsync(old, $"ACL SETUSER limited on >secret +@all {rule}");
        scene.Site.Source = new() { Login = new("limited", "secret") };

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => scene.Run.ForgetAsync(Token));

        Assert.StartsWith("RI8020", refusal.Message);
        Assert.Equal((TakeoverStage.Copying, "NOREPLICAS"), (scene.Site.Record!.Stage, await WriteAsync(old)));
        scene.Request = scene.Request with { Nodes = ["127.0.0.1:1"] };
        Assert.StartsWith("RI8020", await scene.RefusalAsync());
        scene.Site.Source = new();
        await scene.Run.ForgetAsync(Token);
        Assert.Equal(("", null), (await WriteAsync(old), scene.Site.Record));
    }

    [Fact]
    public async Task DestroyedDuringTheSwitch_KeepsTheRecordUntilItIsRolledBack()
    {
        await using var old = await StartAsync(BackupTopology.Standalone);
        var desired = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        await using (desired)
            await scene.Run.RunAsync(Token);
        scene.Site.Record = scene.Site.Record! with { Stage = TakeoverStage.Switching };
        scene.Site.IsDestroyed = true;

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => scene.Run.ForgetAsync(Token));
        Assert.StartsWith("RI8015", refusal.Message);
        await scene.Rollback.RunAsync(Token);
        await scene.Run.ForgetAsync(Token);

        Assert.Equal(("", null), (await WriteAsync(old), scene.Site.Record));
    }

    private Task RestartAsync(BackedUpServers servers)
    {
        servers[0].Restart();
        return servers[0].WaitUntilListeningAsync(Token);
    }
}
