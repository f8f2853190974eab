using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Contract.Sentinel;

namespace Redis.Tests.Sentinel;

/// <summary>
/// A member that is loading or unreachable may have data. An empty member never becomes the master of one with data.
/// </summary>
public sealed class EmptyMemberTests : SetTest
{
    private const string Function =
        "FUNCTION|LOAD|#!lua name=app\nredis.register_function('one', function() return 1 end)";

    private static readonly (string, string) s_sentinel =
        (SystemUser.Sentinel.Name, AccessFiles.PasswordOf(SystemUser.Sentinel));

    private LocalPod First => Set.Members[0];

    private LocalPod Second => Set.Members[1];

    private LocalPod Third => Set.Members[2];

    [Fact]
    [Trait("Category", "Default")]
    public async Task Replicas_LoseTheirDisksWhileTheMasterLoads_WaitForIt()
    {
        Set.DownAfter = TimeSpan.FromSeconds(1);
        SetServers.Seed(First, TermOf(1, First), Enumerable.Range(0, 50_000).Select(key => $"SET|key:{key}|1"));
        Assert.Equal(First, await Set.FormAsync());
        await Set.AskAsync(First, "BGREWRITEAOF");
        await Set.UntilAsync(async () => (await Set.AskAsync(First, "INFO", "persistence")).Contains(
            "aof_rewrite_in_progress:0\r\naof_rewrite_scheduled:0"));

        await KillMembersAsync(Second, Third);
        await Set.StartAsync(First, "key-load-delay 1000\nloading-process-events-interval-bytes 1024\n");
        await Task.WhenAll(Set.StartAsync(Second), Set.StartAsync(Third));
        await NobodyIsElectedAsync(Second);
        // The Sentinels give up a master that has restarted and loads. They find nobody to promote.
        await Set.UntilAsync(
            async () => (await Set.AskAsync(Set.Sentinels[0], "SENTINEL", "MASTERS")).Contains("s_down"));

        Assert.Equal("OK", await Set.AskAsync(First, "CONFIG", "SET", "key-load-delay", "0"));
        await Set.UntilAsync(async () => await Set.AskAsync(Second, "EXISTS", "key:0", "key:49999") == "2");
    }

    [Fact]
    public async Task Master_LosesItsDiskWhileItsReplicasAreAway_WaitsUntilAllAnswer()
    {
        var master = await FillAsync();
        var (kept, lost) = (Set.Members.First(one => one != master), Set.Members.Last(one => one != master));

        await KillMembersAsync(master, lost);
        await Set.StartAsync(master);
        await NobodyIsElectedAsync(master);
        // As a Sentinel that has chosen a member before its pod was replaced.
        Assert.StartsWith("NOPERM", await Set.AskAsync(master, s_sentinel, "SLAVEOF", "NO", "ONE"));

        await Task.WhenAll(Set.StartAsync(kept), Set.StartAsync(lost));
        await AllHaveAllAsync();
    }

    [Fact]
    public async Task Member_WithOnlyFunctions_WaitsForTheOthers_AndFollowsKeysOfALowerTerm()
    {
        SetServers.Seed(First, TermOf(2, First), Function);
        SetServers.Seed(Third, TermOf(1, Third), "SELECT|3", "SET|key|1");
        await Task.WhenAll(Set.StartAsync(First), Set.StartAsync(Second));
        await NobodyIsElectedAsync(First);

        await Set.StartAsync(Third);
        await Set.UntilAsync(async () => await Set.AskAsync(First, "-n", "3", "GET", "key") == "1");
    }

    [Fact]
    public async Task Member_WithOnlyFunctions_IsPreferredToEmptyOnes()
    {
        SetServers.Seed(First, TermOf(1, First));
        SetServers.Seed(Third, null, Function);

        Assert.Equal(Third, await Set.FormAsync());
    }

    [Fact]
    public async Task Member_ReturnsToAnEmptyMasterOfALaterTerm_KeepsItsKeys_WhateverSentinelsTellIt()
    {
        Assert.Equal(First, await Set.FormAsync());
        await Set.KillAsync(Third, withDisk: true);
        SetServers.Seed(Third, TermOf(1, Third), "SET|key|1");

        await Set.StartAsync(Third);
        await Third.UntilLoggedAsync($"doesn't copy {First.Address}", Set.Deadline);
        Assert.StartsWith("NOPERM", await Set.AskAsync(Third, s_sentinel, "SLAVEOF", First.Address, "6379"));

        // As a master that was cut off, and hasn't restarted.
        await Set.AskAsync(Third, "REPLICAOF", "NO", "ONE");
        await Third.UntilLoggedAsync("has replaced this member", Set.Deadline);
        await Set.UntilAsync(async () => (await Set.AskAsync(Third, "ROLE")).StartsWith("slave")); // It listens again.
        Assert.Equal("1", await Set.AskAsync(Third, "GET", "key"));

        // As the documentation advises.
        await Task.WhenAll(First.StopAsync(Set.Deadline), Second.StopAsync(Set.Deadline));
        await Task.WhenAll(Set.StartAsync(First), Set.StartAsync(Second));
        await Set.UntilAsync(async () => await Set.AskAsync(First, "GET", "key") == "1");
    }

    [Fact]
    public async Task Member_StartsWithALaterTermOfAnotherSet_KeepsItsKeys_AndTheMasterStays()
    {
        var master = await FillAsync();
        var joining = Set.Members.First(member => member != master);
        await Set.KillAsync(joining, withDisk: true);
        SetServers.Seed(joining, new Term(long.MaxValue / 2, joining.Address), "SET|other|1");

        await Set.StartAsync(joining);
        await joining.UntilLoggedAsync("are from another set", Set.Deadline);

        Assert.Equal("OK", await Set.AskAsync(master, "SET", "key", "1"));
        Assert.Equal("1", await Set.AskAsync(joining, "GET", "other"));
        Assert.DoesNotContain("has replaced this member", master.Log);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Member_ReturnsAfterClientsHaveDeletedAllKeys_FollowsItsMasterOrTheSuccessor(bool handsOver)
    {
        var master = await FillAsync();
        var away = Set.Members.First(member => member != master);
        await Set.KillAsync(away);
        Assert.Equal("OK", await Set.AskAsync(master, "FLUSHALL"));
        if (handsOver)
            await master.StopAsync(Set.Deadline);

        await Set.StartAsync(away);

        await Set.UntilAsync(async () => await Set.AskAsync(away, "DBSIZE") == "0");
    }

    private static Term TermOf(int number, LocalPod master) => new(number, master.Address);

    private Task KillMembersAsync(params LocalPod[] withDisks) =>
        Task.WhenAll(Set.Members.Select(member => Set.KillAsync(member, withDisks.Contains(member))));

    /// <summary>The simulation shows that this wait never ends.</summary>
    private async Task NobodyIsElectedAsync(LocalPod member)
    {
        await member.UntilLoggedAsync("not all members do", Set.Deadline);
        Assert.Empty(await Set.MastersAsync());
    }
}
