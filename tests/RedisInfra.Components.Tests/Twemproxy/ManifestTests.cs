using System.Text.Json;
using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Twemproxy;

public sealed class ManifestTests
{
    public static TheoryData<string> All => Variants.Names;

    [Theory]
    [MemberData(nameof(All))]
    public async Task Pod_Variant_IsRestricted(string variant) =>
        PodSecurity.Check(await ProxyRun.OfAsync(Variants.Args(variant)), "StatefulSet", "Deployment");

    /// <summary>A production unit of the scenario: a hundred and eight shards behind one port.</summary>
    [Fact]
    public async Task Declare_108Shards_IsOnePoolOfThem()
    {
        var args = Variants.Default();
        args.Pools = [new TwemproxyServerPoolArgs { Name = "alpha", Shards = 108 }];
        var run = await ProxyRun.OfAsync(args);

        Assert.Equal(108.0, ProxyRun.Map(run.Mocks.InputsOf("cache-alpha")["spec"])["replicas"]);
        var servers = ProxyRun.ConfigOf(run).Split('\n')
            .Where(line => line.StartsWith("   - ", StringComparison.Ordinal)).ToList();
        Assert.Equal(108, servers.Count);
        Assert.Equal(
            "   - cache-alpha-107.cache-shards.default.svc.cluster.local.:6379:1 cache-alpha-107", servers[107]);
    }

    /// <summary>Otherwise the state grows with the square of the shards, and a new shard changes all others.</summary>
    [Fact]
    public async Task Declare_MoreShardsWithReplicas_LeavesThePoliciesOfAShardAsTheyAre()
    {
        var few = await WithReplicasAsync(shards: 1);
        var more = await WithReplicasAsync(shards: 3);

        Assert.Equal(Policy(few, "cache-alpha-0-sentinel-policy"), Policy(more, "cache-alpha-0-sentinel-policy"));
        Assert.Equal(Policy(few, "cache-alpha-0-policy"), Policy(more, "cache-alpha-0-policy"));
        const string label = "\"redisinfra.io/ring\":\"cache-alpha\"";
        Assert.Contains(label, Policy(more, "cache-alpha-0-policy"));
        Assert.Contains(label, JsonSerializer.Serialize(more.Mocks.InputsOf("cache-alpha-2-member")["spec"]));

        static string Policy(ClusterRun run, string name) => JsonSerializer.Serialize(run.Mocks.InputsOf(name)["spec"]);
    }

    private static Task<ClusterRun> WithReplicasAsync(int shards)
    {
        var args = Variants.Default();
        args.Pools = [new TwemproxyServerPoolArgs { Name = "alpha", Shards = shards, ReplicasPerShard = 1 }];
        return ProxyRun.OfAsync(args);
    }
}
