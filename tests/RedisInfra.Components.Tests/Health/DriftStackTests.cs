using System.Text;
using System.Text.Json.Nodes;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Provider.Security;
using static RedisInfra.Components.Tests.Harness.FakeStack;

namespace RedisInfra.Components.Tests.Health;

/// <summary>What a preview and an update do if the declaration is the same, and something else has changed.</summary>
[Trait("Category", "Default")]
public sealed class DriftStackTests
{
    [Theory, Topologies]
    public async Task Up_NothingHasChanged_UpdatesNothingAndHasNoEffect(string topology)
    {
        var stack = await DeployAsync(topology);

        var messages = await stack.UpAsync();

        Assert.False(messages.Contains("[effect: ", StringComparison.Ordinal), messages);
        Assert.Empty(stack.Updated);
    }

    [Fact]
    public async Task Up_ObjectsWereDeleted_NamesThemAndCreatesThemAgain()
    {
        string[] deleted = ["Service prod/cache", "Service prod/cache-0-0-ip", "Secret prod/cache-access"];
        var stack = await DeployAsync("cluster");
        foreach (var key in deleted)
            stack.Cluster.Objects.Remove(key);

        (await stack.PreviewAsync()).Says("[effect: drift]", "RI4901 ", "cache-0-0-ip", "cache-access");
        await stack.UpAsync();

        Assert.Empty(deleted.Except(stack.Cluster.Objects.Keys));
    }

    [Theory, Topologies(Except = "zookeeper")]
    public async Task Up_UserWasAddedByHand_NamesItAndReloadsTheServers(string topology)
    {
        var stack = await DeployAsync(topology);
        var before = stack.Versions;
        stack.Cluster.Agent = (pod, _) => stack.Servers.ReplyOf(pod) with { Drift = [new(IsUser: true, "intruder")] };
        stack.Cluster.Requests.Clear();

        (await stack.UpAsync()).Says("[effect: drift]", "RI4644 ", "The user intruder");

        Assert.Contains(stack.Cluster.Requests, request => request.Body is AgentCall.Reload);
        Assert.Equal(before, stack.Versions);
    }

    [Fact]
    public async Task Preview_ServerIsFull_SaysSo()
    {
        var stack = await DeployAsync("standalone");
        stack.Servers.Info["maxmemory"] = 25 << 20;
        stack.Servers.Info["maxmemory_policy"] = "noeviction";

        (await stack.PreviewAsync()).Says("RI6064 cache-0", "refuses writes");
    }

    [Fact]
    public async Task Preview_CertificateHasExpired_SaysSo()
    {
        var stack = await DeployAsync("standalone", "tls: {}");
        var expired = CertificateMaker.CreateCa("cache", stack.Cluster.Now.AddDays(-1), TimeSpan.FromHours(1));
        stack.Cluster.Find(Kinds.Secret, "cache-access")!["data"]!["tls.crt"] =
            Convert.ToBase64String(Encoding.ASCII.GetBytes(expired.Certificate));

        (await stack.PreviewAsync()).Says("RI4940 ", "tls.crt expired on");
    }

    [Fact]
    public async Task Up_AliasLeadsToOtherServers_NeedsConsent()
    {
        var stack = await DeployAsync("standalone", "serviceAliases: [ former ]");
        stack.Cluster.AddPod("helm-0")["metadata"]!["labels"] = new JsonObject { ["app"] = "helm" };
        Alias()["selector"] = new JsonObject { ["app"] = "helm" };
        stack.Cluster.Requested = _ => stack.Cluster.OfKind(Kinds.Service).ForEach(stack.Cluster.AddEndpointsOf);

        var consent = ConsentIn(await stack.RefusesAsync("", "RI8016 ", "helm-0"));
        Assert.NotNull(Alias()["selector"]!["app"]);

        (await stack.UpAsync(consent)).Says("RI4923 ");
        Assert.Null(Alias()["selector"]!["app"]);
        (await stack.PreviewAsync()).Says("RI8041 ");

        JsonNode Alias() => stack.Cluster.Find(Kinds.Service, "former")!["spec"]!;
    }

    [Fact]
    public async Task Up_PrometheusOperatorWasInstalled_CreatesItsObjects()
    {
        string[] kinds = ["ServiceMonitor", "PrometheusRule"];
        var stack = await DeployAsync("standalone", "monitoring: {}");
        stack.Cluster.CustomKinds.UnionWith(kinds.Select(kind => $"monitoring.coreos.com/v1/{kind}"));

        await stack.UpAsync();
        Assert.All(kinds, kind => Assert.Single(stack.Cluster.OfKind(kind)));

        await stack.DestroyAsync();
        Assert.All(kinds, kind => Assert.Empty(stack.Cluster.OfKind(kind)));
    }
}
