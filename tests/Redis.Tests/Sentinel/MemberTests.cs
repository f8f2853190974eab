using Redis.Tests.Cluster;
using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;

namespace Redis.Tests.Sentinel;

/// <summary>Members find their master, whatever has stopped.</summary>
public sealed class MemberTests : SetTest
{
    public MemberTests() => Set.DownAfter = TimeSpan.FromSeconds(60);

    [Fact]
    [Trait("Category", "Default")]
    public async Task Set_FormsWhenAllAreThere_SwitchesOver_AndFindsTheNewestDataAgain()
    {
        await Task.WhenAll(Set.Members.Skip(1).Select(member => Set.StartAsync(member)));
        await Set.Members[1].UntilLoggedAsync("not all members do", Set.Deadline);
        Assert.Empty(await Set.MastersAsync());
        var first = await FillAsync();

        await first.StopAsync(Set.Deadline);
        var second = Assert.Single(await Set.MastersAsync());
        await Set.StartAsync(first);
        Assert.Equal(second, await Set.FormedAsync());

        // The first one lacks the last write, and would win a tie.
        await Set.KillAsync(first);
        Assert.Equal("OK", await Set.AskAsync(second, "SET", "last", "1"));
        await Task.WhenAll(Set.All.Select(pod => Set.KillAsync(pod)));
        var third = await Set.FormAsync();
        await AllHaveAllAsync();
        Assert.Equal("1", await Set.AskAsync(third, "GET", "last"));
        Assert.Equal("1001", await Set.AskAsync(third, "DBSIZE"));
    }

    [Fact]
    public async Task Replicas_ConvertTheirFiles_AndThenTakeOver()
    {
        var master = await FillAsync();
        Set.Persistence = RedisPersistence.Rdb();
        await Task.WhenAll(Set.Members.Where(member => member != master).Select(member => Set.StartAsync(member)));
        await Set.FormedAsync();

        await master.StopAsync(Set.Deadline);

        Assert.Contains("has switched over", Assert.Single(await Set.MastersAsync()).Log);
    }

    /// <summary>Otherwise writes would be paused until the replica confirms by itself, for up to a second.</summary>
    [Fact]
    public async Task Switchover_IsUnderWay_AReplicaConfirmsAtOnce()
    {
        var master = await FillAsync();
        var replicas = Set.Members.Where(member => member != master).ToList();
        foreach (var replica in replicas)
            await Set.AskAsync(replica, "CONFIG", "RESETSTAT");
        Assert.Equal(0, Signals.Kill(replicas[0].Server!.Id, 19));
        await Set.AskAsync(master, "SET", "later", "1");

        await Set.AskAsync(master, "FAILOVER", "TO", replicas[0].Address, $"{PodLayout.ServerPort}");

        await Set.UntilAsync(async () =>
            (await Set.AskAsync(replicas[1], "INFO", "commandstats")).Contains("cmdstat_replconf"));
    }

    /// <summary>The Sentinels would wait for a minute.</summary>
    [Fact]
    public async Task MastersProcessEnds_ItsAgentSaysSo_AndAReplicaTakesOver()
    {
        var master = await FillAsync();
        await Task.Delay(TimeSpan.FromSeconds(1.5), Set.Deadline); // The agent looks every second.

        Signals.KillGroup(master.Server!);

        var next = await SuccessorAsync(master);
        Assert.Contains("has ended, and this replica was up to date", next.Log);
        master.StartServer();
        Assert.Equal(next, await Set.FormedAsync());
        await AllHaveAllAsync();
    }

    [Fact]
    public async Task MastersPodIsReplaced_WithoutData_ComesBackAsAReplica()
    {
        Set.Persistence = RedisPersistence.None;
        var master = await FillAsync();

        await Set.KillAsync(master, withDisk: true);
        await Set.StartAsync(master);

        Assert.NotEqual(master, await Set.FormedAsync());
        await AllHaveAllAsync();
    }

    [Fact]
    public async Task MasterIsFrozen_SentinelsReplaceIt_AndItStepsDown()
    {
        Set.DownAfter = TimeSpan.FromSeconds(2);
        var master = await FillAsync();
        await Set.CanFailOverAsync();

        Assert.Equal(0, Signals.Kill(master.Server!.Id, 19));
        var next = await SuccessorAsync(master);
        await next.UntilLoggedAsync("the Sentinels have elected this member, in term", Set.Deadline);
        Assert.Equal(0, Signals.Kill(master.Server.Id, 18));

        Assert.Equal(next, await Set.FormedAsync());
        await AllHaveAllAsync();
    }

    [Fact]
    public async Task Master_DamagedFile_CopiesTheDataFromTheNextOne()
    {
        var master = await FillAsync();
        await Task.Delay(TimeSpan.FromSeconds(1.5), Set.Deadline);
        Signals.KillGroup(master.Server!);
        ClusterPods.Damage(master);

        master.StartServer();
        await master.Server!.WaitForExitAsync(Set.Deadline);
        master.StartServer();

        Assert.NotEqual(master, await Set.FormedAsync());
        await AllHaveAllAsync();
        Assert.Single(Directory.GetDirectories(master.Store, "damaged-*"));
    }

    [Fact]
    public async Task Repair_OfAMasterWhoseRestartedReplicasHaveData_IsRefused()
    {
        var master = await FillAsync();

        // The damage hits this second transaction, so the repaired file would still have the first keys.
        await Set.AskAsync(master, "EVAL", "for i=1,3000 do redis.call('SET','later:'..i,i) end", "0");
        foreach (var member in Set.Members)
            await Set.UntilAsync(async () => await Set.AskAsync(member, "DBSIZE") == "4000");
        await Task.WhenAll(Set.Members.Select(member => Set.KillAsync(member)));
        ClusterPods.Damage(master);
        await Task.WhenAll(Set.Members.Where(member => member != master).Select(member => Set.StartAsync(member)));
        await Set.StartAsync(master);
        await master.UntilLoggedAsync("redisinfra repair data", Set.Deadline);

        var reply = await master.CallAsync(new AgentCall.Repair(Discard: false), Set.Deadline);
        await master.CallAsync(new AgentCall.Repair(Discard: true), Set.Deadline);
        master.StartServer();

        Assert.Equal("4000", await Set.AskAsync(await Set.FormedAsync(), "DBSIZE"));
        Assert.Contains("has data, too", reply.Message);
    }

    [Fact]
    public async Task Repair_OfAMasterWhoseReplicasLackMore_KeepsTheMastersKeys()
    {
        var master = await FillAsync();
        await DamagedLead.ArrangeAsync(master, [.. Set.Members.Except([master])], Set.Deadline);
        await Set.StartAsync(master);

        await DamagedLead.RepairAsync(master, Set.Deadline);
        master.StartServer();

        Assert.Equal("kept", await Set.AskAsync(await Set.FormedAsync(), "GET", DamagedLead.Key));
    }

    [Fact]
    public async Task Replicas_StopTogetherWithTheirMaster_HaveTheLastWrite()
    {
        var master = await FillAsync();
        var replicas = Set.Members.Where(member => member != master).ToList();
        foreach (var member in replicas.Append(master))
            await File.WriteAllTextAsync(member.PathOf(PodLayout.Leaving), "", Set.Deadline);
        var replicaStops = Task.WhenAll(replicas.Select(replica => replica.StopAsync(Set.Deadline)));
        await master.LeaveAsync(Set.Deadline);
        await Task.WhenAll(replicas.Select(replica => replica.UntilLoggedAsync("last writes", Set.Deadline)));

        Assert.Equal("OK", await Set.AskAsync(master, "SET", "last", "1"));
        await Task.WhenAll(master.StopAsync(Set.Deadline), replicaStops);

        await Set.KillAsync(master, withDisk: true);
        await Task.WhenAll(Set.Members.Select(member => Set.StartAsync(member)));
        var promoted = await Set.FormedAsync();
        Assert.Equal("1", await Set.AskAsync(promoted, "GET", "last"));
        await promoted.UntilLoggedAsync("because the old master had lost its data", Set.Deadline);
    }

    [Fact]
    public async Task Switchover_TheReplicaCannotCatchUp_IsRecordedAsFailed()
    {
        var master = await FillAsync();
        var replica = Set.Members.First(member => member != master);
        await Set.AskAsync(replica, "CLIENT", "PAUSE", "60000", "WRITE");
        await Set.AskAsync(master, "SET", "late", "1");

        var call = new AgentCall.SwitchOver(replica.Address);
        await Set.UntilAsync(async () => (await master.CallAsync(call, Set.Deadline)).Outcome == AgentOutcome.Done);

        await master.UntilLoggedAsync("failed-switchover", Set.Deadline);
        Assert.Equal([master], await Set.MastersAsync());
    }

    [Fact]
    public async Task Master_CannotWriteItsFiles_SwitchesOver()
    {
        Set.Persistence = RedisPersistence.Rdb();
        var master = await FillAsync();

        File.Delete($"{master.Store}/dump.rdb");
        Directory.CreateDirectory($"{master.Store}/dump.rdb");
        using var client = new StreamReader(await master.ConnectAsync(PodLayout.ServerPort, Set.Deadline));
        await Set.AskAsync(master, "BGSAVE");

        var next = await SuccessorAsync(master);
        // Its clients are closed, and so look for the new master.
        Assert.Null(await client.ReadLineAsync(Set.Deadline));
        Assert.Contains("the master can't write its files, so", master.Log);
        await Set.UntilAsync(async () => await Set.AskAsync(next, "SET", "later", "1") == "OK");
    }

    [Fact]
    public async Task AllAgentsAreKilled_NoServerRestarts_AndAReplicaFindsTheMasterWithoutThem()
    {
        var master = await FillAsync();
        var (servers, replica) = (await RunIdsAsync(), Set.Members.First(member => member != master));

        // As after a failed liveness probe.
        await File.WriteAllTextAsync(replica.PathOf(PodLayout.Leaving), "", Set.Deadline);
        await replica.UntilLoggedAsync("no other member needs it", Set.Deadline);
        await Task.WhenAll(Set.All.Select(pod => pod.StartAgentAsync(Set.Deadline)));
        Assert.Equal(master, await Set.FormedAsync());
        Assert.Equal(servers, await RunIdsAsync());

        // As in the first update after the scripts.
        foreach (var pod in Set.All)
            Signals.KillGroup(pod.Agent!);
        await Set.StartAsync(replica);
        await replica.UntilReadyAsync(true, Set.Deadline);
        await AllHaveAllAsync();
    }

    [PinnedServersTheory]
    [InlineData(TestServers.Redis88)]
    [InlineData(TestServers.Valkey91)]
    public async Task NewerServers_IgnoreApplications_AndSwitchOver(string version)
    {
        await Set.DisposeAsync();
        Set = new SetServers(version);
        await Application_WritesAndPublishesWhatItLikes_ChangesNothing();
        var master = await Set.FormedAsync();

        await master.StopAsync(Set.Deadline);

        Assert.Contains("has switched over", Assert.Single(await Set.MastersAsync()).Log);
    }

    [Fact]
    public async Task Application_WritesAndPublishesWhatItLikes_ChangesNothing()
    {
        var master = await FillAsync();
        await Set.CanFailOverAsync();

        await Set.AskAsync(master, "SET", "redisinfra:master", "ERR x");
        var hello = $"127.0.0.2,1,{new string('b', 40)},9999999999,{SetServers.Name},127.0.0.2,6379,9999999999";
        await Set.UntilAsync(async () => await Set.AskAsync(master, "PUBLISH", "__sentinel__:hello", hello) == "3");
        using var stranger = new HttpClient { Timeout = TimeSpan.FromSeconds(3) };
        await Assert.ThrowsAsync<TaskCanceledException>(
            () => stranger.GetAsync($"http://{master.Address}:{PodLayout.ProbePort}{PodLayout.StopPath}"));

        Assert.DoesNotContain(Set.Sentinels, sentinel => sentinel.Log.Contains("127.0.0.2 "));
        Assert.Equal(master, await Set.FormedAsync());
        await Set.FormAsync();
        await AllHaveAllAsync();
    }

    [Fact]
    public async Task Sentinel_KnowsUndeclaredOnes_ForgetsThem()
    {
        Set.DownAfter = TimeSpan.FromSeconds(1);
        var (master, sentinel) = (await Set.FormAsync(), Set.Sentinels[0]);
        await Set.CanFailOverAsync();

        await Set.AskAsync(
            sentinel, "PUBLISH", "__sentinel__:hello",
            $"127.0.0.2,1,{new string('b', 40)},0,{SetServers.Name},{master.Address},6379,0");

        await sentinel.UntilLoggedAsync("isn't declared", Set.Deadline);
        await Set.CanFailOverAsync();
    }

    private async Task<IEnumerable<string>> RunIdsAsync() =>
        from info in await Task.WhenAll(Set.All.Select(pod => Set.AskAsync(pod, "INFO", "server")))
        select info.Split('\n').Single(line => line.StartsWith("run_id:"));
}
