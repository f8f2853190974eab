using System.Net;
using k8s.Models;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Health.Declared;
using static RedisInfra.Components.Tests.Harness.FakeStack;

namespace RedisInfra.Components.Tests.Rollout;

/// <summary>Which restarts are refused, and which need consent.</summary>
[Trait("Category", "Default")]
public sealed class RestartStackTests
{
    [Theory, Topologies]
    public async Task Up_HarmlessRestart_ReplacesTheServersOnce(string topology)
    {
        var stack = await DeployAsync(topology);

        (await stack.PreviewAsync(Restart)).Says("restart order: cache-");
        (await stack.UpAsync(Restart)).Says("restarted, one after another");

        stack.Updated.Clear();
        await stack.UpAsync(Restart);
        Assert.Empty(stack.Updated);
    }

    [Theory, Topologies(Except = "zookeeper")]
    public async Task Up_ServersCouldNotLoadTheirData_IsRefusedDespiteConsent(string topology)
    {
        var stack = await DeployAsync(topology, "resources: { memory: 256Mi }, cache: true");

        await stack.RefusesAsync(
            "maxMemoryPercent: 10, image: 'redis:7.0.15'",
            "RI4803 ", "300 keys in 30", "it would refuse writes", "RI4807 ", "new image has Redis 7.0");
        await stack.RefusesAsync("engine: valkey", "RI4807 ", "Keep Redis 8.8", "A successor takes over");
    }

    [Theory, Topologies]
    public async Task Up_KubernetesWouldNotRunTheNewPods_IsRefused(string topology)
    {
        var stack = await DeployAsync(topology);
        stack.Cluster.Create("ResourceQuota", "small", new { status = new { hard = new { memory = "1Gi" } } });
        stack.Cluster.Requested = request =>
        {
            if (request.Verb == "dry-run")
                throw new KubeException(HttpStatusCode.Forbidden, "Forbidden", "no such PriorityClass");
        };

        await stack.RefusesAsync(
            "resources: { memory: 100Gi }", "RI4810 ", "no such PriorityClass", "small allows 1Gi");
    }

    [Theory, Topologies(Except = "zookeeper")]
    public async Task Up_KeysWouldBeEvicted_NeedsConsentToExactlyThisChange(string topology)
    {
        const string Smaller = "maxMemoryPercent: 10";
        var stack = await DeployAsync(topology, "resources: { memory: 256Mi }, maxMemoryPolicy: allkeys-lru");

        var consent = ConsentIn(await stack.RefusesAsync(Smaller, "RI4805 ", "would evict about"));
        Assert.DoesNotContain(stack.Cluster.Requests, request => request.Body is AgentCall.LowerMaxMemory);

        (await stack.UpAsync($"{Smaller}, {consent}")).Says("[effect: data-loss]");
        Assert.Contains(stack.Cluster.Requests, request => request.Body is AgentCall.LowerMaxMemory);
        await stack.RefusesAsync($"{Smaller}, {consent}, resources: {{ memory: 200Mi }}", "RI4805 ");
    }

    [Theory, Topologies(Except = "zookeeper")]
    public async Task Up_OtherShareForData_RestartsNothing_AndAnOldConsentAllowsNoNewEviction(string topology)
    {
        var stack = await DeployAsync(topology, "resources: { memory: 256Mi }, maxMemoryPolicy: allkeys-lru");
        var pods = PodUids();

        await stack.UpAsync("maxMemoryPercent: 75");
        var consent = ConsentIn(await stack.RefusesAsync("maxMemoryPercent: 11", "RI4805 "));
        await stack.UpAsync($"maxMemoryPercent: 11, {consent}");
        await stack.RefusesAsync($"maxMemoryPercent: 10, {consent}", "RI4805 ");

        Assert.Equal(pods, PodUids());

        List<string> PodUids() => [.. stack.Cluster.OfKind(Kinds.Pod).Select(pod => $"{pod["metadata"]!["uid"]}")];
    }

    [Theory]
    [InlineData("standalone", "")]
    [InlineData("twemproxy", "")]
    [InlineData("cluster", "replicasPerShard: 0")]
    public async Task Up_OnlyCopyIsInItsPod_IsRefusedUnlessItIsACache(string topology, string settings)
    {
        const string AsCache = $"{Restart}, cache: true";
        var stack = await DeployAsync(topology, $"{Ephemeral}, {settings}");

        await stack.RefusesAsync(Restart, "RI4801 ");

        (await stack.PreviewAsync(AsCache)).Says("[effect: data-loss]", "must restart");
        (await stack.UpAsync(AsCache)).Says("restarted");
    }

    [Fact]
    public async Task Up_OnlyCopyOfTheZnodesIsInItsPod_NeedsConsent()
    {
        var stack = await DeployAsync("zookeeper", $"{Ephemeral}, servers: 1");

        var consent = ConsentIn(await stack.RefusesAsync(Restart, "RI4801 "));

        (await stack.UpAsync($"{Restart}, {consent}")).Says("restarted");
    }

    [Fact]
    public async Task Up_FirstReplicasTogetherWithARestart_NeedsTwoSteps()
    {
        const string Replicas = "replicasPerShard: 1";
        var stack = await DeployAsync(
            "cluster", "replicasPerShard: 0, memoryGuard: false, persistence: { appendOnly: 'off', snapshots: false }");
        stack.Servers.Info["aof_enabled"] = 0;

        await stack.RefusesAsync($"{Replicas}, nodeTimeout: 7s", "RI4802 ", "900 keys");

        await stack.UpAsync(Replicas);
        (await stack.UpAsync($"{Replicas}, nodeTimeout: 7s")).Says("6 pods restarted");
    }

    [Fact]
    public async Task Up_FilesWouldExceedTheSizeLimit_IsRefused()
    {
        var stack = await DeployAsync("sentinel", "storage: { ephemeral: { sizeLimit: 500Mi } }");

        await stack.RefusesAsync("storage: { ephemeral: { sizeLimit: 16Mi } }", "RI4815 ", "sizeLimit is 16.0 MiB");
    }

    [Fact]
    public async Task Up_PodFitsNoneOfTodaysNodes_RestartsOnlyAfterATestPodOfThatSizeHasRun()
    {
        const string Change = "resources: { memory: 512Gi }";
        var stack = await DeployAsync("standalone");
        List<decimal> tried = [];
        stack.Cluster.WhyNotReady = pod =>
        {
            tried.Add(pod.As<V1Pod>().Spec.Containers[0].Resources.Requests["memory"].ToDecimal());
            return new ReadinessException("no node takes the pod", [], isTimeout: true, pod);
        };

        (await stack.PreviewAsync(Change)).Says("the largest node has", "until a test pod of that size has got a node");
        await stack.UpFailsAsync(Change, "RI4813 ", "no node takes the pod", "No pod was restarted");
        Assert.Equal([512L << 30], tried);

        stack.Cluster.WhyNotReady = _ => null;
        (await stack.UpAsync(Change)).Says("1 pod restarted");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Up_ImageCannotBePulled_OffersNoConsentIfTheRegistryRefusesIt(bool isRefused)
    {
        var stack = await DeployAsync("standalone");
        var reason = new NotReadyReason(ReasonKind.ImagePull, "trial", "no image") { IsImageRefused = isRefused };
        stack.Cluster.WhyNotReady = pod => new ReadinessException("no image", [reason], isTimeout: !isRefused, pod);

        var message = await stack.UpFailsAsync("image: 'registry.example/own:one'", "RI4813 ", "no image");

        Assert.Equal(!isRefused, message.Contains("allowDataLoss", StringComparison.OrdinalIgnoreCase));
    }

    [Theory]
    [InlineData("image: 'registry.example/own:one'")]
    [InlineData("pod: { pullPolicy: Always }")]
    [InlineData("pod: { initContainers: [ { name: fetch, image: 'busybox:1.37.0' } ] }")]
    public async Task Up_NewPodMightNotStart_RestartsOnlyAfterATestPodHasRun(string change)
    {
        var stack = await DeployAsync("standalone");

        stack.Cluster.WhyNotReady = pod => new ReadinessException("it crashes", [], isTimeout: false, pod);
        await stack.UpFailsAsync(change, "RI4813 ", "it crashes", "No pod was restarted");

        stack.Cluster.WhyNotReady = _ => null;
        (await stack.UpAsync(change)).Says("1 pod restarted");
        Assert.Single(stack.Cluster.OfKind(Kinds.Pod));
    }
}
