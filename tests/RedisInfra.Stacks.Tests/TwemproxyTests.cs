using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Components;

namespace RedisInfra.Stacks.Tests;

public sealed class TwemproxyTests
{
    private const string SiteImage = """{ "twemproxy": "site:1" }""";

    [Fact]
    public async Task Read_EveryKey_IsTaken()
    {
        var args = await Args(Stack.TextOf("twemproxy-every-key"));

        Assert.Equal((RedisSpread.Required, 3, 512, 22999),
            (args.Placement.Spread, args.Proxy.Replicas, args.Proxy.MbufBytes, args.Proxy.StatsPort));
        Assert.Equal(["carts", "pages"], args.Pools.Select(pool => pool.Name));
        var (carts, pages) = (args.Pools[0], args.Pools[1]);
        Assert.Equal((22121, 4, TwemproxyHash.Murmur, TwemproxyDistribution.Modula, "[]"),
            (carts.Port, carts.Shards, carts.Hash, carts.Distribution, carts.HashTag));
        Assert.Equal(TimeSpan.FromSeconds(1), carts.Timeout);
        Assert.Equal(2, carts.Weights[1]);
        Assert.True(carts.Preconnect);
        Assert.Equal(TwemproxyRingChange.Remap, carts.OnRingChange);
        Assert.IsType<RedisStorage.Nfs>(carts.Server.Storage);
        Assert.Equal(
            (RedisAofSync.Always, false), (carts.Server.Persistence.AppendOnly, carts.Server.Persistence.Snapshots));
        Assert.Equal((22122, null, null), (pages.Port, pages.HashTag, pages.Timeout));
        Assert.Equal((5, TimeSpan.FromSeconds(10)), (pages.EjectAfterFailures, pages.EjectFor));
    }

    [Fact]
    public async Task Read_SmallFile_LeavesTheRestToTheDefaults()
    {
        var pool = Assert.Single(
            (await Args("""{ "a": { "topology": "twemproxy", "pools": { "alpha": {} } } }""")).Pools);

        Assert.Equal((22121, 3, TwemproxyHash.Fnv1a64, TwemproxyDistribution.Ketama, "{}"),
            (pool.Port, pool.Shards, pool.Hash, pool.Distribution, pool.HashTag));
        Assert.Equal(TimeSpan.FromMilliseconds(400), pool.Timeout);
        Assert.Null(pool.EjectAfterFailures);
    }

    [Theory]
    [InlineData("own:1", "own:1")]
    [InlineData(null, "site:1")]
    public async Task Read_Image_IsTheOwnOrTheSites(string? own, string expected)
    {
        var proxy = own is null ? "" : $$"""
            "proxy": { "image": "{{own}}" },
            """;
        var args = await Args($$"""{ "a": { "topology": "twemproxy", {{proxy}} "pools": { "alpha": {} } } }""");

        Assert.Equal(expected, await OutputUtilities.GetValueAsync(args.Proxy.Image!.ToOutput()));
    }

    /// <summary>The example is what the scenario says.</summary>
    [Fact]
    public async Task Read_Scenario_IsARingOnNfs()
    {
        var args = await Stack.ScenarioAsync<TwemproxyPoolArgs>("twemproxy-on-nfs", SiteImage);

        var pool = Assert.Single(args.Pools);
        Assert.Equal((4, TwemproxyHash.Fnv1a64, TwemproxyDistribution.Ketama, "{}", 400.0),
            (pool.Shards, pool.Hash, pool.Distribution, pool.HashTag, pool.Timeout!.Value.TotalMilliseconds));
        Assert.Null(pool.EjectAfterFailures);
        Assert.Equal(2, args.Proxy.Replicas);
        Assert.IsType<RedisStorage.Nfs>(pool.Server.Storage);
    }

    private static Task<TwemproxyPoolArgs> Args(string redis) =>
        Stack.ArgsAsync<TwemproxyPoolArgs>(redis, SiteImage);
}
