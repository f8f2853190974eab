using RedisInfra.Components;

namespace Redis.Tests.Scripts;

/// <summary>
/// A member that is loading, silent or away may have data: no empty member ever becomes the master of one that has.
/// </summary>
[Trait("Category", "Default")]
public sealed class EmptyMemberTests : IDisposable
{
    private const string Function =
        "FUNCTION|LOAD|#!lua name=app\nredis.register_function('one', function() return 1 end)";

    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(120));
    private readonly SetServers _set;
    private int _read;

    public EmptyMemberTests() =>
        _set = new SetServers(RedisPersistence.Aof(AofSync.Always), _deadline.Token) { IsImpatient = true };

    public void Dispose()
    {
        _set.Dispose();
        _deadline.Dispose();
    }

    [Fact]
    public async Task Replicas_LoseTheirDisksWhileTheMasterLoads_WaitForIt()
    {
        await _set.SeedAsync(0, [Term(1, 0), .. Enumerable.Range(0, 50_000).Select(key => $"SET|key:{key}|1")]);
        _set.StartAll();
        Assert.Equal(0, await _set.FormedAsync());
        await _set.CliAsync(0, "BGREWRITEAOF");
        await UntilAsync(async () => (await _set.CliAsync(0, "INFO", "persistence")).Contains(
            "aof_rewrite_in_progress:0\r\naof_rewrite_scheduled:0"));

        KillMembers(1, 2);
        _set.StartMember(0, "key-load-delay 1000\nloading-process-events-interval-bytes 1024\n");
        _set.StartMember(1);
        _set.StartMember(2);
        // Sentinels give up a master that calls itself a replica for two such periods. They find nobody to promote.
        for (var index = 0; index < SetServers.Size; index++)
            await _set.AskAsync(index, "SENTINEL", "DEBUG", "INFO-PERIOD", "500");
        await NobodyIsElectedAsync(1);
        await UntilAsync(async () => (await _set.AskAsync(0, "SENTINEL", "MASTERS")).Contains("s_down"));

        Assert.Equal("OK", await _set.CliAsync(0, "CONFIG", "SET", "key-load-delay", "0"));
        await UntilAsync(async () => await _set.CliAsync(1, "EXISTS", "key:0", "key:49999") == "2");
    }

    [Fact]
    public async Task Master_LosesItsDiskWhileItsReplicasAreAway_WaitsUntilAllAnswer()
    {
        await _set.SeedAsync(0, Term(1, 0), "SET|key|1");
        _set.StartAll();
        Assert.Equal(0, await _set.FormedAsync());

        KillMembers(0, 2);
        _set.StartMember(0);
        await NobodyIsElectedAsync(0);
        // As a Sentinel that has chosen a member before its pod was replaced.
        await _set.CliAsync(
            0, (OwnUser.Sentinel.Name, AccessFiles.PasswordOf(OwnUser.Sentinel)), "SLAVEOF", "NO", "ONE");
        Assert.Empty(await _set.MastersAsync());

        // One of them is gone for good, and an empty one replaces it.
        _set.StartMember(1);
        _set.StartMember(2);
        await UntilAsync(async () => await _set.CliAsync(0, "GET", "key") == "1");
    }

    [Fact]
    public async Task Member_WithOnlyOwnKeysAndFunctions_WaitsForTheOthers_AndFollowsKeysOfALowerTerm()
    {
        await _set.SeedAsync(0, Term(2, 0), "SET|redisinfra:ring|1", "SET|redisinfra:ring-move|1", Function);
        await _set.SeedAsync(2, Term(1, 2), "SELECT|3", "SET|key|1");
        _set.StartMember(0);
        _set.StartMember(1);
        await NobodyIsElectedAsync(0);

        _set.StartMember(2);
        await UntilAsync(async () => await _set.CliAsync(0, "-n", "3", "GET", "key") == "1");
    }

    [Fact]
    public async Task Member_WithOnlyFunctions_IsPreferredToEmptyOnes()
    {
        await _set.SeedAsync(0, Term(1, 0));
        await _set.SeedAsync(2, Function);
        for (var index = 0; index < SetServers.Size; index++)
            _set.StartMember(index);

        await UntilAsync(async () => (await _set.MastersAsync()).Count > 0);
        Assert.Equal([2], await _set.MastersAsync());
    }

    [Fact]
    public async Task Member_ReturnsToAnEmptyMasterOfAHigherTerm_KeepsItsKeys_WhateverSentinelsTellIt()
    {
        await _set.SeedAsync(0, Term(5, 0));
        _set.StartAll();
        Assert.Equal(0, await _set.FormedAsync());
        _set.Kill(_set.Member(2), withDisk: true);
        Assert.Equal("1", await _set.CliAsync(0, "DEL", "probe"));
        await _set.SeedAsync(2, Term(1, 2), "SET|key|1");

        _set.StartMember(2);
        await KeepsItsKeyAsync($"does not copy {_set.Member(0)}");
        // As a Sentinel does with every replica that it knows.
        await _set.CliAsync(2, "REPLICAOF", _set.Member(0), "6379");
        await KeepsItsKeyAsync("Unable to AUTH");

        // As a master that was cut off, and hasn't restarted.
        await _set.CliAsync(2, "REPLICAOF", "NO", "ONE");
        await _set.CliAsync(2, "CONFIG", "SET", "masteruser", OwnUser.Replica.Name);
        await KeepsItsKeyAsync("is a replica of");
        await KeepsItsKeyAsync("Unable to AUTH");

        // As the documentation advises.
        _set.Kill(_set.Member(0));
        _set.Kill(_set.Member(1));
        _set.StartMember(0);
        _set.StartMember(1);
        await UntilAsync(async () => await _set.CliAsync(0, "GET", "key") == "1");
    }

    [Fact]
    public async Task Member_ReturnsToItsOwnMasterThatHasDeletedAllKeys_FollowsIt()
    {
        await _set.SeedAsync(0, Term(1, 0), "SET|key|1");
        for (var index = 0; index < SetServers.Size; index++)
            _set.StartMember(index);
        await UntilAsync(async () => await _set.CliAsync(0, "DEL", "nothing") == "0");
        _set.Kill(_set.Member(2), withDisk: true);
        await _set.SeedAsync(2, Term(1, 0), "SET|key|1");
        await UntilAsync(async () => await _set.CliAsync(0, "DEL", "key") == "1");

        _set.StartMember(2);

        await UntilAsync(async () => await _set.CliAsync(2, "EXISTS", "key") == "0");
    }

    private string Term(int term, int master) => $"SET|redisinfra:master|term {term} {_set.Member(master)}";

    private void KillMembers(params int[] withDisks)
    {
        for (var index = 0; index < SetServers.Size; index++)
            _set.Kill(_set.Member(index), withDisks.Contains(index));
    }

    /// <summary>Waits until the member has reported three more times that there is no master.</summary>
    private Task NobodyIsElectedAsync(int member)
    {
        int Reports() => _set.Log(_set.Member(member)).Split("no master:").Length;
        var before = Reports();
        return UntilAsync(async () =>
        {
            Assert.Empty(await _set.MastersAsync());
            return Reports() >= before + 3;
        });
    }

    private Task KeepsItsKeyAsync(string untilItSays) => UntilAsync(async () =>
    {
        Assert.NotEqual("0", await _set.CliAsync(2, "EXISTS", "key"));
        var at = _set.Log(_set.Member(2)).IndexOf(untilItSays, _read, StringComparison.Ordinal);
        _read = Math.Max(_read, at);
        return at >= 0;
    });

    private async Task UntilAsync(Func<Task<bool>> isDone)
    {
        while (!await isDone())
            await Task.Delay(100, _deadline.Token);
    }
}
