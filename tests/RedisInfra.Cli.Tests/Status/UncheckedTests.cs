using System.Text;
using System.Text.Json.Nodes;
using Moq;
using RedisInfra.Admin.Servers;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Status;
using RedisInfra.Cli.Storage;
using RedisInfra.Cli.Tests.Deployed;
using RedisInfra.Cli.Tests.Security;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Provider.Health;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Cli.Tests.Status;

/// <summary>What a command couldn't look at isn't ok.</summary>
public sealed class UncheckedTests
{
    private static readonly Member s_member = new("cache-0", 0, 0, "127.0.0.1", 1);

    [Theory]
    [InlineData("redis", "pods/portforward is forbidden")]
    [InlineData("renamed", "it has no container with one of the names")]
    [InlineData("zookeeper", "Its files couldn't be checked")]
    [InlineData("haproxy", null)]
    public async Task Repair_PodWhoseFilesCantBeChecked_Fails(string container, string? why)
    {
        using var api = new ApiServer();
        api.Pods.Add(JsonNode.Parse($$"""
            { "metadata": { "name": "cache-0" },
              "spec": { "containers": [{ "name": "mesh" }, { "name": "{{container}}" }],
                "volumes": {{(container == "redis" ? ApiServer.AgentVolumes : "[]")}} } }
            """));
        var kubeconfig = Path.GetTempFileName();
        await File.WriteAllTextAsync(kubeconfig, api.Kubeconfig);
        var records =
            StackRecords.From([]) with { ServerPods = [new(new PodLocation("default", null, kubeconfig), "a=b")] };
        var output = new StringWriter();

        var exit = await RepairCommands.RepairAsync(Terminal.Plain(output), records, null, yes: true, default);

        File.Delete(kubeconfig);
        Assert.Equal(why is null ? ExitCodes.Done : ExitCodes.Failed, exit);
        Assert.Contains(why ?? "No server has damaged files", output.ToString());
    }

    [Fact]
    public void Repair_EnsembleWhoseFirstUpdateHasFailed_KnowsItsPods()
    {
        var inputs = JsonNode.Parse("""{ "kubernetes": { "namespace": "shop" }, "spec": { "pods": "a=b" } }""")!;
        var check = new StateResource(
            "urn:pulumi:dev::shop::redisinfra:index:ZookeeperEnsemble$redisinfra:index:DataCheck::zk-data-check",
            "redisinfra:index:DataCheck", Parent: "", inputs.AsObject());

        Assert.Equal("a=b", Assert.Single(StackRecords.From([check]).ServerPods).Selector);
    }

    [Theory]
    [InlineData("RedisCluster")]
    [InlineData("RedisSentinel")]
    [InlineData("RedisStandalone")]
    [InlineData("TwemproxyPool")]
    [InlineData("ZookeeperEnsemble")]
    public async Task Status_DeploymentWhoseFirstUpFailed_IsUnknown(string type)
    {
        var records = StackRecords.From([new($"urn:{type}::cache", $"redisinfra:index:{type}", "", [])]);

        var status = await StackStatus.ReadAsync(records.Deployments, default);

        Assert.Equal(ExitCodes.Unknown, status.ExitCode);
        Assert.StartsWith("RI6062 cache: ", StatusViewTests.Lines(status)[0]);
    }

    [Fact]
    public async Task Status_ClusterThatDoesntAnswer_IsUnknownAndDoesntHideOthers()
    {
        using var api = new ApiServer();
        var state = new StateDocument();
        state.AddServer("away", ClosedCluster.Kubeconfig, StateDocument.StatefulSet("away"));
        state.AddServer("cache", api.Kubeconfig, StateDocument.StatefulSet("cache"));

        var status = await StackStatus.ReadAsync(state.Deployments, default);

        Assert.Equal(HealthLevel.Unknown, status.Deployments[0].Health.Level);
        Assert.Contains(status.Health.Findings, finding => $"{finding}".Contains("RI4901 StatefulSet cache: "));
    }

    [Fact]
    public async Task Status_AnotherCluster_IsRefused()
    {
        using var api = new ApiServer();
        var state = new StateDocument();
        var preflight = state.AddServer("cache", api.Kubeconfig);
        preflight["outputs"]!["clusterIdentity"] = "another";

        var refused = await Assert.ThrowsAsync<UnreachableException>(
            () => StackStatus.ReadAsync(state.Deployments, default));

        Assert.StartsWith("RI4010", refused.Message);
    }

    /// <summary>The key says whether a ring is closed, and a server that loads its data answers INFO.</summary>
    [Fact]
    public async Task Status_RingThatCantBeRead_IsntAMissingRing()
    {
        var loading = RespValue.Create(RespKind.Error, Encoding.UTF8.GetBytes("LOADING the data"));
        var nodes = new Mock<INodes>();
        nodes.Setup(one => one.SendAsync(s_member, It.IsAny<IReadOnlyList<RespCommand>>(), default, default))
            .ReturnsAsync([RespValue.Bulk("loading:1"), loading]);

        var answers = await ServerReader.AskShardAsync(nodes.Object, "main", s_member, [], default);

        Assert.Equal("LOADING the data", answers.Failure);
    }
}
