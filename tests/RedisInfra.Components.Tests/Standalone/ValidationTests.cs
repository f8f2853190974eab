using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Standalone;

public sealed class ValidationTests
{
    [Fact]
    public void CheckShape_EverythingWrong_SaysAllOfIt() => Snapshots.CheckText(
        "standalone-impossible-shape",
        string.Join('\n', RedisStandaloneRules.Check(
            "A-name-that-is-longer-than-pods-can-hold-whatever-one-does", new RedisStandaloneArgs
            {
                Server =
                {
                    Persistence = RedisPersistence.Rdb(
                        new RedisSnapshotRule(TimeSpan.FromMilliseconds(1500), 1),
                        new RedisSnapshotRule(TimeSpan.FromMinutes(1), 0)),
                },
            }).Concat(RedisStandaloneRules.Check("cache", new RedisStandaloneArgs
            {
                Server =
                {
                    Persistence = RedisPersistence.Rdb(
                        [.. Enumerable.Repeat(new RedisSnapshotRule(TimeSpan.FromHours(1), 1), 17)]),
                },
            })).Concat(RedisStandaloneRules.Check("cache", new RedisStandaloneArgs
            {
                Workload = RedisStandaloneWorkload.Deployment,
                Server =
                {
                    Storage = new RedisStorage.Nfs { Server = "nfs", Path = "/export", ExportPerMember = true },
                },
            }))));

    [Fact]
    public async Task Check_EveryInputWrong_SaysAllOfIt() => Snapshots.CheckText(
        "standalone-everything-wrong",
        string.Join('\n', await RedisStandaloneRules.Check("cache", new RedisStandaloneArgs
        {
            Namespace = "My Space",
            Image = "redis",
            Server =
            {
                Resources = { Memory = "512m" },
                MaxMemoryPercent = 100,
                Config = { ["requirepass"] = "x" },
                Storage = new RedisStorage.Nfs
                {
                    Size = "0",
                    Server = " ",
                    Path = "export",
                    MountOptions = "soft",
                },
            },
            Password = "a, b",
            Pod = { UserId = 0 },
            Agent = { Image = "dotnet", Resources = { Memory = "8Mi" }, HangTimeout = TimeSpan.Zero },
            Service = { NodePort = 80, ClientAffinity = TimeSpan.FromDays(2) },
        }).AllAsync()));

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public void Check_DeploymentWithoutPersistence_MustBeACache(bool isCache, int refusals)
    {
        var args = new RedisStandaloneArgs
        {
            Workload = RedisStandaloneWorkload.Deployment,
            Server = { Persistence = RedisPersistence.None, Cache = isCache },
        };

        Assert.Equal(refusals, RedisStandaloneRules.Check("cache", args).Count());
    }

    [Fact]
    public void Warn_RiskyShapes_SayWhatIsAtRisk()
    {
        string[] found =
        [
            .. Warnings(new() { Server = { Storage = new RedisStorage.Ephemeral() } }),
            .. Warnings(new() { Server = { Persistence = RedisPersistence.None } }),
        ];
        Snapshots.CheckText("standalone-warnings", string.Join('\n', found));
        Assert.Empty(Warnings(new()));
        Assert.Empty(Warnings(Variants.Scenario()));
        Assert.Empty(Warnings(
            new() { Server = { Storage = new RedisStorage.Ephemeral(), Persistence = RedisPersistence.None } }));
    }

    [Fact]
    public async Task Declare_RefusedShape_DeclaresNothing()
    {
        var run = await ClusterRun.OfAsync(() => Assert.Throws<Pulumi.ResourceException>(() =>
            new RedisStandalone("Cache", new RedisStandaloneArgs())));

        Assert.All(run.Mocks.Requests, request => Assert.Equal(RedisStandalone.Token, request.Type));
    }

    private static IEnumerable<string> Warnings(RedisStandaloneArgs args) =>
        RedisStandaloneRules.Warn("cache", args).Select(w => w.ToString());
}
