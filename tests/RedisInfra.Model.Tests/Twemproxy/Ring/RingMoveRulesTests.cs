using System.Collections.Immutable;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Model.Tests.Twemproxy.Ring;

public sealed class RingMoveRulesTests
{
    private static readonly RingChange s_change = RingChange.Between(Pool(2), Pool(3));

    [Fact]
    public void Refusals_ServersThatCan_None() => Assert.Empty(Codes(Servers("7.0.15", "7.0.15", "7.2.0"), Load()));

    [Fact]
    public void Refusals_AnOldServer_IsNamed() =>
        Assert.Equal(["RI3216", "RI3216", "RI3216"], Codes(Servers("6.0.16", "6.0.16", "6.0.16"), Load()));

    [Fact]
    public void Refusals_NewShardLacksASearchIndex_IsNamed()
    {
        var servers = Servers("8.8.0", "8.8.0", "8.8.0").Select((server, i) => server with { Indexes = i < 2 ? 1 : 0 });

        Assert.Equal(["RI3215"], Codes([.. servers], Load()));
    }

    [Fact]
    public void Refusals_AYoungerGiver_IsNamed() =>
        Assert.Equal(["RI3216"], Codes(Servers("7.0.1", "7.2.4", "7.0.1"), Load()));

    [Fact]
    public void Refusals_NoRoomAndAnotherDatabase_AllAtOnce()
    {
        var servers = Servers("7.0.1", "7.0.1", "7.0.1");
        servers = servers.SetItem(0, servers[0] with { OtherDatabase = 3 })
            .SetItem(2, servers[2] with { MaxMemory = 1000, UsedMemory = 950 });

        Assert.Equal(["RI3433", "RI3206"], Codes(servers, Load()));
        Assert.Equal(["RI3433"], Codes(servers, load: null));
    }

    /// <summary>The new shard needs 100 bytes without keys, and 220 bytes for the keys that it gets.</summary>
    [Theory]
    [InlineData(1000, 330, false)]
    [InlineData(330, 1000, true)]
    [InlineData(330, 0, true)]
    public void Predict_NewShard_HasTheDeclaredMemory(long current, long declared, bool fits)
    {
        var existing = Used(s_change, current, 320, 320);

        var refusals = RingMoveRules.Predict(s_change, existing, Load(), new(IsAfterRollout: true, declared));

        Assert.Equal(fits ? [] : ["RI3206"], refusals.Select(found => found.Code));
    }

    /// <summary>The keys of a leaving shard move before the others restart with their declared memory.</summary>
    [Theory]
    [InlineData(1000, 1000, null)]
    [InlineData(1000, 800, null)]
    [InlineData(1000, 600, "After the move")]
    [InlineData(600, 600, "would evict keys silently")]
    [InlineData(600, 1000, "in a separate up")]
    public void Predict_ScaleIn_NeedsRoomBeforeAndAfterTheRestart(long current, long declared, string? expected)
    {
        var change = RingChange.Between(Pool(2), Pool(1));
        var load = new RingLoad(Moves((1, 0)), [10, 10], [300, 300]);

        var refusals = RingMoveRules.Predict(
            change, Used(change, current, 400, 400), load, new(IsAfterRollout: false, declared));

        Assert.Equal(expected is null ? [] : ["RI3206"], refusals.Select(found => found.Code));
        Assert.All(refusals, refusal => Assert.Contains(expected!, $"{refusal}"));
    }

    [Fact]
    public void Predict_ShardsExchangeKeys_NeedRoomForBothCopies()
    {
        var change = RingChange.Between(Pool(2), Pool(2) with { Hash = RingHash.Murmur });
        var load = new RingLoad(Moves((0, 1), (1, 0)), [20, 20], [600, 600]);

        var refusals = RingMoveRules.Predict(
            change, Used(change, 1000, 700, 700), load, new(IsAfterRollout: false, 1000));

        Assert.Equal(["RI3206", "RI3206"], refusals.Select(found => found.Code));
    }

    [Theory]
    [InlineData(1, "allkeys-lru", false, true)]
    [InlineData(1, "noeviction", false, false)]
    [InlineData(2, "noeviction", true, false)]
    public void Refusals_NoRoom_OnlyOffersWhatHelps(int receiver, string policy, bool offersShards, bool offersRemap)
    {
        var servers = Used(s_change, 1000, 990, 990, 990).Select(server => server with { Policy = policy });
        var load = Load() with { Moves = Moves((0, receiver)) };

        var refusal = $"{Assert.Single(RingMoveRules.Refusals(s_change, [.. servers], load))}";

        Assert.Equal(offersShards, refusal.Contains("more shards", StringComparison.Ordinal));
        Assert.Equal(offersRemap, refusal.Contains("onRingChange to remap", StringComparison.Ordinal));
    }

    [Fact]
    public void Text_AnotherAddress_IsTheSameMove()
    {
        var pool = Pool(3);
        var moved = pool with { Servers = pool.Servers.Replace(Server(2), Server(2) with { Host = "elsewhere" }) };

        Assert.Equal(RingMoveText.Format(Pool(2), Pool(3)), RingMoveText.Format(Pool(2), moved));
        Assert.NotEqual(RingMoveText.Format(Pool(2), Pool(3)), RingMoveText.Format(Pool(3), Pool(2)));
    }

    private static IEnumerable<string> Codes(ImmutableArray<RingMoveServer> servers, RingLoad? load) =>
        RingMoveRules.Refusals(s_change, servers, load).Select(found => found.Code);

    private static ImmutableArray<RingMoveServer> Servers(params string[] versions) =>
        [.. s_change.Members.Zip(versions, (member, version) => new RingMoveServer(member, version))];

    private static List<RingMoveServer> Used(RingChange change, long maxMemory, params long[] used) =>
    [
        .. change.Members.Zip(used, (member, bytes) => new RingMoveServer(member, "7.2.0")
        {
            MaxMemory = maxMemory,
            UsedMemory = bytes,
            EmptyMemory = 100,
            Policy = "allkeys-lru",
        }),
    ];

    /// <summary>Ten keys for each pair of servers.</summary>
    private static ImmutableDictionary<(int From, int To), long> Moves(params (int From, int To)[] pairs) =>
        pairs.ToImmutableDictionary(pair => pair, _ => 10L);

    private static RingLoad Load() => new(
        new Dictionary<(int From, int To), long> { [(0, 2)] = 10, [(1, 2)] = 10 }.ToImmutableDictionary(),
        [30, 30, 0], [300, 300, 0]);

    private static RingServer Server(int number) => new($"s{number}", "h", 7000 + number, 1);

    private static RingPool Pool(int servers) =>
        new("p", [.. Enumerable.Range(0, servers).Select(Server)]) { IsRedis = true };
}
