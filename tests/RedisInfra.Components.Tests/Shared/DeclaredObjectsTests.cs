using Pulumi;
using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Shared;

public sealed class DeclaredObjectsTests
{
    private static void Both(Action first, Action second)
    {
        first();
        second();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Declare_TwoThatMakeTheSameService_RefusedOnceNamingBoth(bool preview)
    {
        var refused = await Assert.ThrowsAsync<RunException>(() => ClusterRun.OfAsync(
            () =>
            {
                _ = new RedisSentinel("cache", new RedisSentinelArgs());
                _ = new RedisStandalone("cache-read", new RedisStandaloneArgs());
            },
            preview));

        Assert.StartsWith("RI2026 RedisStandalone \"cache-read\": ", refused.Message);
        Assert.Contains("Service \"cache-read\" in namespace \"default\"", refused.Message);
        Assert.Contains("RedisSentinel \"cache\"", refused.Message);
    }

    public static TheoryData<string, Action> Clashes { get; } = new()
    {
        // Everything of both is called the same: one message, not ten.
        { "cache", () => Both(() => Cluster("cache"), () => Standalone("cache")) },
        { "a-0", () => Both(() => Cluster("a"), () => Standalone("a-0")) },
        { "kv-alpha-0", () => Both(() => Pool("kv"), () => Standalone("kv-alpha-0")) },
        // Volumes have no namespace, so their names hold it.
        { "b-c-d-data-4434388b", () => Both(() => Standalone("c-d", "b"), () => Standalone("d", "b-c")) },
        // So have the objects of monitoring in a namespace of others.
        { "b-c-d", () => Both(() => Watched("c-d", "b"), () => Watched("d", "b-c")) },
    };

    [Theory]
    [MemberData(nameof(Clashes))]
    public async Task Declare_AnyObjectOfTwo_Refused(string name, Action program)
    {
        var refused = await Assert.ThrowsAsync<RunException>(() => ClusterRun.OfAsync(program));

        Assert.StartsWith("RI2026 ", refused.Message, StringComparison.Ordinal);
        Assert.Contains($" \"{name}\"", refused.Message);
    }

    [Fact]
    public async Task Declare_SameNamesElsewhere_Accepted() => await ClusterRun.OfAsync(() =>
    {
        Cluster("cache");
        Standalone("cache", "other");
        var elsewhere = new Pulumi.Kubernetes.Provider("elsewhere", new() { Context = "another" });
        _ = new RedisSentinel("cache", new(), new() { Provider = elsewhere });
    });

    private static readonly RedisStorage.Nfs s_nfs = new() { Server = "nfs", Path = "/export" };

    private static void Cluster(string name) => _ = new RedisCluster(name, new RedisClusterArgs
    {
        Server =
        {
            Storage = new RedisStorage.Nfs { Server = s_nfs.Server, Path = s_nfs.Path, ExportPerMember = true },
        },
    });

    private static void Standalone(string name, string space = "default") =>
        _ = new RedisStandalone(name, new RedisStandaloneArgs { Namespace = space, Server = { Storage = s_nfs } });

    private static void Watched(string name, string space) => _ = new RedisStandalone(
        name, new RedisStandaloneArgs { Namespace = space, Monitoring = new() { Namespace = "watch" } });

    private static void Pool(string name) => _ = new TwemproxyPool(name, new TwemproxyPoolArgs
    {
        Pools = [new TwemproxyServerPoolArgs { Name = "alpha", Shards = 2, ReplicasPerShard = 1 }],
        Proxy = { Image = "registry.example/twemproxy:0.5.0" },
    });
}
