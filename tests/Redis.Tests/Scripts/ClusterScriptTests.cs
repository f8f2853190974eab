using RedisInfra.Admin.Cluster;
using RedisInfra.Components;

namespace Redis.Tests.Scripts;

/// <summary>The pods' scripts of a RedisCluster, with real servers: members that lose their disks.</summary>
public sealed class ClusterScriptTests : IAsyncLifetime
{
    /// <summary>One of each shard.</summary>
    private static readonly string[] s_tags = ["a", "b", "c"];

    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(240));
    private ClusterPods _pods = null!;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await _pods.DisposeAsync();
        _deadline.Dispose();
    }

    /// <summary>As a rolling update and a drain of nodes do it: the next one when the last one is ready.</summary>
    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public async Task Pods_ReplacedOneAfterTheOther_KeepEveryKey(bool isPersistent, bool isExternal)
    {
        await FormAsync(isPersistent ? RedisPersistence.Both() : RedisPersistence.None, isExternal);
        var before = await IdsAsync();

        foreach (var member in _pods.Desired.Members.Reverse())
        {
            await _pods.EvictAsync(member);
            _pods.Start(member);
            await _pods.UntilReadyAsync(member);
        }

        await HasAllAsync();
        Assert.Equal(before, await IdsAsync());
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task Master_LosesItsDiskWithoutAWord_ItsReplicaTakesOverAndIsCopied(
        bool isPersistent, bool isExternal)
    {
        await FormAsync(isPersistent ? RedisPersistence.Both() : RedisPersistence.None, isExternal);

        await _pods.LoseAsync(_pods.Of(0, 0));
        _pods.Start(_pods.Of(0, 0));
        await _pods.UntilReadyAsync(_pods.Of(0, 0));

        await HasAllAsync();
        await _pods.LoseAsync(_pods.Of(0, 1));
        _pods.Start(_pods.Of(0, 1));
        await _pods.UntilReadyAsync(_pods.Of(0, 1));
        await HasAllAsync();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Master_RestartsWithAnEmptyOrOldSnapshot_ItsReplicaTakesOverAndIsCopied(bool hasKeys)
    {
        await FormAsync(RedisPersistence.Rdb());
        var master = _pods.Of(0, 0);
        Assert.Equal("OK", await _pods.CliAsync(master, "FLUSHALL"));
        if (hasKeys)
        {
            Assert.Equal("OK", await _pods.CliAsync(master, "SET", Keys("b").First(), "old"));
            Assert.Equal("OK", await _pods.CliAsync(master, "SAVE"));
        }

        Assert.Equal("OK", await _pods.CliAsync(master, ["MSET", .. Keys("b").SelectMany(key => new[] { key, "1" })]));
        while (await _pods.CliAsync(_pods.Of(0, 1), "DBSIZE") != "100")
            await Task.Delay(20, _deadline.Token);

        await _pods.KillAsync(master);
        _pods.Start(master);
        await _pods.UntilReadyAsync(master);

        await HasAllAsync();
    }

    /// <summary>Redis itself ensures this, unless cluster-replica-validity-factor is 0.</summary>
    [Fact]
    public async Task Replica_LosesItsDiskWhileItsMasterIsAway_IsNotElected()
    {
        await FormAsync(RedisPersistence.Aof(AofSync.Always));
        var (master, replica) = (_pods.Of(0, 0), _pods.Of(0, 1));

        await _pods.LoseAsync(replica);
        await _pods.KillAsync(master);
        _pods.Start(replica);
        while (!_pods.Log(replica).Contains("Disconnected from master for longer than allowed"))
            await Task.Delay(20, _deadline.Token);
        _pods.Start(master);
        await _pods.UntilReadyAsync(master, replica);

        await HasAllAsync();
    }

    [Fact]
    public async Task Member_DamagedFile_CopiesTheData_UnlessNoOtherHasIt()
    {
        await FormAsync(RedisPersistence.Aof(AofSync.Always));
        await HasAllAsync();
        foreach (var member in new[] { _pods.Of(0, 0), _pods.Of(1, 1) })
        {
            _pods.Damage(member);
            await _pods.EndsAsync(member);
            _pods.Start(member);
            await _pods.UntilReadyAsync(member);

            await HasAllAsync();
            Assert.Equal("100", await _pods.CliAsync(member, "DBSIZE"));
        }

        var both = _pods.Desired.Shards[2].Members;
        _pods.Damage([.. both]);
        while (!both.All(member => _pods.Log(member).Contains("no master has the data")))
            await Task.Delay(20, _deadline.Token);
    }

    /// <summary>Its keys are lost. Its slots aren't, and the others' keys neither.</summary>
    [Fact]
    public async Task Shard_LosesAllItsDisks_ServesItsSlotsAgain()
    {
        await FormAsync(RedisPersistence.Both());
        var shard = _pods.Desired.Shards[1].Members;

        foreach (var member in shard)
            await _pods.LoseAsync(member);
        foreach (var member in shard)
            _pods.Start(member);
        await _pods.UntilReadyAsync(shard);

        await _pods.FormAsync();
        Assert.Equal("OK", await _pods.CliAsync(_pods.Of(0, 0), "SET", "b", "1"));
    }

    /// <summary>Nobody is left who could know anybody, and <c>up</c> forms a cluster of them.</summary>
    [Fact]
    public async Task AllPods_LoseTheirDisks_AreReadyToBeFormedAgain()
    {
        await FormAsync(RedisPersistence.None);

        foreach (var member in _pods.Desired.Members)
            await _pods.LoseAsync(member);
        foreach (var member in _pods.Desired.Members)
            _pods.Start(member);
        await _pods.UntilReadyAsync(_pods.Desired.Members);

        Assert.False((await _pods.FormAsync()).IsAdopted);
    }

    /// <summary>Nobody can tell whether the shard has data as long as one of it is silent.</summary>
    [Fact]
    public async Task NewMember_IsNotReadyBeforeItsShardHasAnswered()
    {
        _pods = new ClusterPods(RedisPersistence.None, _deadline.Token);
        var (first, second) = (_pods.Of(0, 0), _pods.Of(0, 1));

        _pods.Start(first);
        while (!_pods.Log(first).Contains($"No answer from {second.Host}"))
            await Task.Delay(20, _deadline.Token);
        Assert.False(ClusterPods.IsReady(first));

        _pods.Start(second);
        await _pods.UntilReadyAsync(first, second);
    }

    private static IEnumerable<string> Keys(string tag) =>
        Enumerable.Range(0, 100).Select(number => $"{{{tag}}}:{number}");

    private async Task FormAsync(RedisPersistence persistence, bool isExternal = false)
    {
        _pods = new ClusterPods(persistence, _deadline.Token, isExternal);
        foreach (var member in _pods.Desired.Members)
            _pods.Start(member);
        await _pods.UntilReadyAsync(_pods.Desired.Members);
        await _pods.FormAsync();
        foreach (var tag in s_tags)
        {
            Assert.Equal("OK", await _pods.CliAsync(
                _pods.Of(0, 0), ["MSET", .. Keys(tag).SelectMany(key => new[] { key, "1" })]));
        }
    }

    private async Task HasAllAsync()
    {
        await _pods.FormAsync();
        foreach (var tag in s_tags)
            Assert.Equal("100", await _pods.CliAsync(_pods.Of(0, 0), ["EXISTS", .. Keys(tag)]));
    }

    private async Task<IEnumerable<string>> IdsAsync() =>
        (await _pods.Connections.ObserveAsync(_pods.Desired, _deadline.Token)).Live
            .Select(view => $"{view.Member.Name} {view.Self.Id.Value}").Order();
}
