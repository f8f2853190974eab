using Pulumi;
using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Cluster;

public sealed class ValidationTests
{
    [Fact]
    public async Task Declare_ImpossibleShape_RefusesAllAtOnceAndDeclaresNothing()
    {
        ResourceException? refused = null;
        var run = await ClusterRun.OfAsync(() => refused = Assert.Throws<ResourceException>(() =>
            new RedisCluster("Cache", new RedisClusterArgs { Shards = 2, ReplicasPerShard = -1 })));

        Snapshots.CheckText("impossible-shape", refused!.Message);
        Assert.All(run.Mocks.Requests, request => Assert.Equal(RedisCluster.Token, request.Type));
    }

    /// <summary>In a user's own program nobody catches it: the engine must show the findings, and no stack.</summary>
    [Fact]
    public async Task Declare_ImpossibleShapeThatNobodyCatches_ShownAsTheFindingsAlone()
    {
        var shown = await Assert.ThrowsAsync<RunException>(
            () => ClusterRun.OfAsync(new RedisClusterArgs { Shards = 2 }));

        var found = RedisClusterRules.Check("cache", new RedisClusterArgs { Shards = 2 });
        Assert.Equal(["RI2003 Shards"], found.Places());
        Assert.Equal(found.Single().ToString(), shown.Message);
    }

    [Theory]
    [InlineData("no-address", "RI2021 External.Host")]
    [InlineData("not-needed", "RI2020 External.Host")]
    [InlineData("no-name", "RI2003 External.Host")]
    [InlineData("too-high", "RI2003 External.FirstNodePort")]
    public async Task Check_ExternalThatCannotWork_Refused(string mistake, string place)
    {
        var args = new RedisClusterArgs
        {
            External = mistake switch
            {
                "no-address" => new RedisExternalArgs { Type = RedisServiceType.NodePort },
                "not-needed" => new RedisExternalArgs { Host = "nodes.example" },
                "no-name" => OnNodes("fd00::1", 30400),
                _ => OnNodes("nodes.example", 32750),
            },
        };

        var found = await RedisClusterRules.Check("cache", args).AllAsync();
        Assert.Equal([place], found.Places());

        static RedisExternalArgs OnNodes(string host, int first) =>
            new() { Type = RedisServiceType.NodePort, Host = host, FirstNodePort = first };
    }

    [Theory]
    [InlineData("cluster-replica-validity-factor", "0", true)]
    [InlineData("Cluster-Slave-Validity-Factor", "\"0\"", true)]
    [InlineData("cluster-replica-validity-factor", "2000000000", true)]
    [InlineData("cluster-replica-validity-factor", "100", false)]
    public async Task Check_EmptyReplicasCouldBeElected_Refused(string directive, string value, bool isRefused)
    {
        var args = new RedisClusterArgs { Server = { Config = { [directive] = value } } };

        var found = await RedisClusterRules.Check("cache", args).AllAsync();

        Assert.Equal(isRefused ? ["RI2003"] : [], found.Select(one => one.Code));
    }

    [Fact]
    public void CheckShape_TooLargeAndTooLong_SaysByHowMuch() => Snapshots.CheckText(
        "too-large-and-too-long",
        string.Join('\n', RedisClusterRules.Check(
            "a-name-that-is-longer-than-its-pods-labels-can-hold", new RedisClusterArgs { Shards = 600 })));

    [Fact]
    public async Task Check_EveryInputWrong_SaysAllOfIt() => Snapshots.CheckText(
        "everything-wrong",
        string.Join('\n', await RedisClusterRules.Check("cache", new RedisClusterArgs
        {
            Namespace = "My Space",
            Image = "registry:5000/redis",
            Server =
            {
                Resources = { Memory = "512m" },
                MaxMemoryPercent = 100,
                Config = { ["active-expire-effort"] = "1\n2", ["no directive"] = "1", ["requirepass"] = "x" },
                Storage = new RedisStorage.Nfs
                {
                    Size = "0",
                    Server = " ",
                    Path = "export",
                    MountOptions = "soft",
                },
            },
            Password = "a, b c d",
            NodeTimeout = TimeSpan.FromMilliseconds(500),
            Pod = { UserId = 0 },
            Service = { NodePort = 80 },
        }).AllAsync()));

    [Fact]
    public async Task Declare_RefusedInput_MakesNoObjectAndKeepsThePasswordToItself()
    {
        var mocks = new RecordingMocks();
        var failure = await Assert.ThrowsAnyAsync<Exception>(() => Deployment.TestAsync(
            mocks,
            new Pulumi.Testing.TestOptions { IsPreview = false },
            () => _ = new RedisCluster("cache", new RedisClusterArgs
            {
                Namespace = Output.Create("No Namespace"),
                Password = "too-short-pass",
            })));

        Assert.IsType<RunException>(failure);
        Assert.DoesNotContain("unhandled", failure.Message);
        Assert.Contains("RI2003 RedisCluster \"cache\": Namespace: ", failure.ToString());
        Assert.Contains("RI2011 RedisCluster \"cache\": Password: ", failure.ToString());
        Assert.DoesNotContain("too-short-pass", failure.ToString());
        Assert.DoesNotContain(mocks.Requests, request => request.Type != RedisCluster.Token);
    }

    [Theory]
    [InlineData("redis:7.4.2", true)]
    [InlineData("registry:5000/team/redis:7.4.2", true)]
    [InlineData("redis@sha256:0123", true)]
    [InlineData("redis", false)]
    [InlineData("redis:", false)]
    [InlineData("redis:latest", false)]
    [InlineData("registry:5000/redis", false)]
    public void IsPinned_Image_IsKnown(string image, bool pinned) =>
        Assert.Equal(pinned, ValueRules.IsPinned(image));

    [Fact]
    public void Warn_RiskyShapes_SayWhatIsAtRisk()
    {
        Assert.Equal(
            ["RI2342 Server.Storage"],
            Warnings(
                new RedisClusterArgs { Server = { Storage = new RedisStorage.Ephemeral() }, ReplicasPerShard = 0 }));
        Assert.Empty(RedisClusterRules.Warn("cache", new RedisClusterArgs()));
    }

    private static string[] Warnings(RedisClusterArgs args) => RedisClusterRules.Warn("cache", args).Places();
}
