using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Twemproxy;

public sealed class ValidationTests
{
    [Fact]
    public void CheckShape_EverythingWrong_SaysAllOfIt() => Snapshots.CheckText(
        "twemproxy-impossible-shape",
        string.Join('\n', TwemproxyPoolRules.Check("A-name-that-is-longer-than-pods-can-hold", Wrong())));

    [Fact]
    public void CheckShape_NoPools_SaysSo() => Assert.Equal(
        ["RI2021 Pools"],
        TwemproxyPoolRules.Check("cache", new TwemproxyPoolArgs { Pools = [], Proxy = { Image = "a:1" } }).Places());

    [Fact]
    public async Task Declare_ImpossibleShape_DeclaresNothing()
    {
        var run = await ClusterRun.OfAsync(() => Assert.Throws<Pulumi.ResourceException>(() =>
            new TwemproxyPool("cache", Wrong())));

        Assert.All(run.Mocks.Requests, request => Assert.Equal(TwemproxyPool.Token, request.Type));
    }

    [Fact]
    public async Task Declare_RefusedInput_MakesNoObject()
    {
        var mocks = new RecordingMocks();
        var failure = await Assert.ThrowsAnyAsync<Exception>(() => Pulumi.Deployment.TestAsync(
            mocks,
            new Pulumi.Testing.TestOptions { IsPreview = false },
            () => _ = new TwemproxyPool("cache", new TwemproxyPoolArgs
            {
                Namespace = Pulumi.Output.Create("No Namespace"),
                Password = "too-short-pass",
                Proxy = { Image = "a:1" },
                Pools = { new() },
            })));

        Assert.Contains("RI2003 TwemproxyPool \"cache\": Namespace: ", failure.ToString());
        Assert.DoesNotContain("too-short-pass", failure.ToString());
        Assert.Equal(TwemproxyPool.Token, Assert.Single(mocks.Requests, sent => !RecordingMocks.IsBlock(sent)).Type);
    }

    [Fact]
    public async Task Check_EveryInputWrong_SaysAllOfIt() => Snapshots.CheckText(
        "twemproxy-everything-wrong",
        string.Join('\n', await TwemproxyPoolRules.Check("cache", new TwemproxyPoolArgs
        {
            Namespace = "My Space",
            Image = "redis",
            Proxy = { Image = "twemproxy:latest", Resources = { Memory = "16Mi" } },
            Password = "a, b",
            Pod = { UserId = 0 },
            Service = { NodePort = 80 },
            Pools =
            [
                new TwemproxyServerPoolArgs
                {
                    Name = "alpha",
                    Server =
                    {
                        Resources = { Memory = "512m" },
                        MaxMemoryPercent = 100,
                        Config = { ["requirepass"] = "x" },
                        Storage = new RedisStorage.Nfs
                        {
                            Size = "0", Server = " ", Path = "export", MountOptions = "soft",
                        },
                    },
                },
            ],
        }).AllAsync()));

    [Fact]
    public void Warn_RiskyPools_SayWhatIsAtRisk() => Snapshots.CheckText(
        "twemproxy-warnings",
        string.Join('\n', TwemproxyPoolRules.Warn("cache", new TwemproxyPoolArgs
        {
            Pools =
            [
                new TwemproxyServerPoolArgs
                {
                    Name = "carts",
                    Timeout = null,
                    EjectAfterFailures = 3,
                    Server =
                    {
                        Storage = new RedisStorage.Nfs { Server = "nfs", Path = "/export" },
                        Persistence = new RedisPersistence { AppendOnly = RedisAofSync.Always },
                    },
                },
                new TwemproxyServerPoolArgs { Name = "pages", Hash = TwemproxyHash.Crc32 },
            ],
        })));

    [Fact]
    public void Warn_ScenarioAndCache_SayNothingButThatItIsNfs()
    {
        Assert.Empty(TwemproxyPoolRules.Warn("cache", Variants.Scenario()));
        Assert.Empty(TwemproxyPoolRules.Warn("cache", new TwemproxyPoolArgs
        {
            Pools =
            [
                new TwemproxyServerPoolArgs
                {
                    EjectAfterFailures = 3, Server = { Storage = new RedisStorage.Ephemeral() },
                },
            ],
        }));
    }

    private static TwemproxyPoolArgs Wrong() => new()
    {
        Pools =
        [
            new TwemproxyServerPoolArgs
            {
                Name = "Al-pha",
                Port = 0,
                Shards = 0,
                Weights = new Dictionary<int, int> { [3] = 0 },
                HashTag = "{",
                Timeout = TimeSpan.Zero,
                EjectAfterFailures = 0, EjectFor = TimeSpan.Zero,
                Server = { Storage = new RedisStorage.Claims { RetentionPolicy = RedisRetentionPolicy.Delete } },
            },
            new TwemproxyServerPoolArgs { Name = "beta" },
            new TwemproxyServerPoolArgs { Name = "beta" },
            new TwemproxyServerPoolArgs { Name = "proxy", Port = 22222 },
        ],
        Proxy = new TwemproxyProxyArgs { Replicas = 1, MbufBytes = 1, StatsPort = 6378 },
        Service = new RedisServiceArgs { NodePort = 30000 },
    };
}
