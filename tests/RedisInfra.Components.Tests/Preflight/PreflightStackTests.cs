using System.Text.Json.Nodes;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Components.Tests.Harness.FakeStack;

namespace RedisInfra.Components.Tests.Preflight;

/// <summary>Declarations that don't fit the Kubernetes cluster, the state, or what is deployed.</summary>
[Trait("Category", "Default")]
public sealed class PreflightStackTests
{
    [Fact]
    public async Task Up_StackFileHasSeveralMistakes_NamesAllButNoPassword()
    {
        var refusal = await new FakeStack("cluster").RefusesAsync(
            "shards: 2, replicasPerShrad: 1, password: short12, storage: { claims: { size: 100Mx } }",
            "redis.cache.shards: ", "Did you mean \"replicasPerShard\"?", "7 characters", "\"100Mx\"");

        Assert.DoesNotContain("short12", refusal);
    }

    [Fact]
    public async Task Up_RedisRefusesASetting_WritesNothing()
    {
        var stack = await DeployAsync("cluster");
        var secret = stack.Cluster.Find(Kinds.Secret, "cache-access");
        stack.Cluster.Agent = (pod, call) =>
            call is AgentCall.CheckSettings check ? new(AgentOutcome.Refused, check.Lines) : stack.Servers.ReplyOf(pod);

        await stack.UpFailsAsync("config: { maxmemory-samples: '0' }", "RI4642 ", "Redis refuses maxmemory-samples");

        Assert.Same(secret, stack.Cluster.Find(Kinds.Secret, "cache-access"));
    }

    [Theory, Topologies]
    public async Task Up_ClusterLacksSeveralThings_NamesAllAndCreatesNothing(string topology)
    {
        var stack = new FakeStack(topology);

        await stack.RefusesAsync(
            "namespace: nowhere, image: 'lab/Own:7.0', storage: { claims: { size: 8Gi, storageClass: fast } }",
            "RI4601 ", "createNamespace: true", "Image = \"lab/Own:7.0\"", "StorageClass = \"fast\"");

        Assert.Empty(stack.State);
    }

    [Theory]
    [InlineData("twemproxy", "clusterDomain: other.example", "ClusterDomain = \"other.example\"")]
    [InlineData("standalone", "service: { type: NodePort, nodePort: 30079 }", "30079 is taken by Service web")]
    [InlineData("standalone", "monitoring: { required: true }", "RI4008 monitoring")]
    public async Task Preview_SettingDoesNotFitTheCluster_IsRefused(string topology, string setting, string says)
    {
        var stack = new FakeStack(topology);
        stack.Cluster.Create(Kinds.Service, "web", new { spec = new { ports = new[] { new { nodePort = 30079 } } } });

        var refusal = await Assert.ThrowsAnyAsync<Exception>(() => stack.PreviewAsync(setting));

        refusal.Message.Says(says);
    }

    [Fact]
    public async Task Preview_NoNodeSuitsARequiredSpreadYet_OnlyWarns()
    {
        var preview = await new FakeStack("twemproxy")
            .PreviewAsync("shards: 3, placement: { spread: required, topologyKey: rack }");

        preview.Says("RI4602 ", "spreads 3 shards of pool \"a\"");
    }

    [Theory]
    [InlineData("sentinel", "masterName: mymaster", "masterName: other", "RI4607 ")]
    [InlineData("twemproxy", "onRingChange: refuse", "shards: 2", "RI3461 ")]
    public async Task Up_SettingMustNotChange_IsRefused(string topology, string settings, string change, string code)
    {
        var stack = await DeployAsync(topology, settings);

        await stack.RefusesAsync(change, code);
    }

    [Fact]
    public async Task Up_ForeignServiceWouldSelectThePods_IsRefusedUntilItMeansThem()
    {
        var stack = new FakeStack("standalone");
        var selector =
            new JsonObject { ["app.kubernetes.io/name"] = "redis", ["app.kubernetes.io/instance"] = "cache" };
        var service = stack.Cluster.Create(Kinds.Service, "of-helm", new { spec = new { selector } });

        await stack.RefusesAsync("", "RI4613 ", "selector of Service of-helm");
        Assert.Empty(stack.State);

        service["spec"]!["selector"]!["app.kubernetes.io/managed-by"] = "redisinfra";
        await stack.UpAsync();
    }

    [Theory, Topologies]
    public async Task Up_StateIsLost_IsRefused(string topology)
    {
        var stack = await DeployAsync(topology);
        stack.State.Clear();

        await stack.RefusesAsync("", "RI4703 ", "REDISINFRA_ADOPT=prod/cache");

        Assert.Empty(stack.State);
    }

    [Theory, Topologies]
    public async Task UpAndDestroy_InAnotherCluster_ChangeNothing(string topology)
    {
        var stack = await DeployAsync(topology);
        var before = stack.Cluster.Objects.Values.ToList();
        stack.Cluster.Identity = "another-cluster";

        await stack.RefusesAsync("password: of-the-other-stack", "RI4010 ", "fake-cluster", "another-cluster");
        var refusal = await Assert.ThrowsAsync<DiagnosticException>(stack.DestroyAsync);

        refusal.Message.Says("RI4010 ");
        Assert.Empty(before.Except(stack.Cluster.Objects.Values));
    }
}
