using System.Text.Json.Nodes;
using RedisInfra.Contract.Servers;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Provider.Shared;
using RedisInfra.Provider.Takeover;

namespace RedisInfra.Provider.Tests.Takeover;

/// <summary>What a takeover does to a Deployment without a PVC, as in the Valkey chart, and to its Service.</summary>
public sealed class OldObjectsTests
{
    private static readonly OldWorkload s_workload = new(Kinds.Deployment, "old") { Secrets = ["old"] };

    private readonly FakeKubernetes _cluster = new();
    private readonly OldWorkloads _workloads;

    public OldObjectsTests()
    {
        var containers = new[] { new { name = "valkey", image = "valkey" } };
        var spec = new { replicas = 1, template = new { metadata = new { }, spec = new { containers } } };
        var deployment = _cluster.Create(Kinds.Deployment, "old", new { spec });
        var owner = FakeKubernetes.ToJson(new { uid = deployment.Uid() });
        _cluster.Create(Kinds.ReplicaSet, "old", new { spec })["metadata"]!["ownerReferences"] = new JsonArray(owner);
        var pod = Assert.Single(_cluster.RunPodsOf(deployment));
        pod["metadata"]!["ownerReferences"]![0]!["uid"] = Old(Kinds.ReplicaSet).Uid();
        // No kubelet would report the end of the container.
        pod.Remove("status");
        _cluster.Create(Kinds.Secret, "old", new { });
        _workloads = new(_cluster.Open(), "prod", TimeProvider.System);
    }

    private bool IsPaused => (bool?)Old(Kinds.Deployment)["spec"]!["paused"] ?? false;

    private string Image => $"{_cluster.OfKind(Kinds.Pod).Single()["spec"]!["containers"]![0]!["image"]}";

    [Fact]
    public async Task Stop_Deployment_HoldsItsPodsAndItsSecret_UntilItIsReleased()
    {
        await _workloads.StopAsync(s_workload, default);

        Assert.True(IsPaused);
        Assert.EndsWith(OldWorkload.StoppedSuffix, Image);
        Assert.Contains(OldWorkload.Gate, $"{Old(Kinds.ReplicaSet)}");
        Assert.Equal("keep", HelmPolicyOf(Kinds.Secret));

        Assert.True(await _workloads.ReleaseAsync(s_workload, default));

        Assert.False(IsPaused);
        Assert.Equal("valkey", Image);
        Assert.DoesNotContain(OldWorkload.Gate, $"{Old(Kinds.Deployment)}{Old(Kinds.ReplicaSet)}");
        Assert.Null(HelmPolicyOf(Kinds.Secret));
    }

    [Fact]
    public async Task Stop_SecretHasSyncOptions_TheyAreMerged_UntilItIsReleased()
    {
        const string Key = "argocd.argoproj.io/sync-options";
        const string OfUser = "ServerSideApply=true, Prune=confirm";
        Old(Kinds.Secret)["metadata"]!["annotations"] = new JsonObject { [Key] = OfUser };

        await _workloads.StopAsync(s_workload, default);
        await _workloads.StopAsync(s_workload, default);
        var merged = Old(Kinds.Secret).Metadata().Annotations[Key];
        await _workloads.ReleaseAsync(s_workload, default);

        Assert.Equal("ServerSideApply=true,Prune=false,Delete=false", merged);
        Assert.Equal(OfUser, Assert.Single(Old(Kinds.Secret).Metadata().Annotations).Value);
    }

    [Fact]
    public async Task Release_HelmHasChangedTheTemplate_StartsThePod_ButNoRollout()
    {
        await _workloads.StopAsync(s_workload, default);
        Old(Kinds.Deployment)["spec"]!["template"]!["spec"]!["hostname"] = "changed";
        Old(Kinds.Deployment)["spec"]!["paused"] = false;

        Assert.False(await _workloads.ReleaseAsync(s_workload, default));

        Assert.True(IsPaused);
        Assert.Equal("valkey", Image);
    }

    [Fact]
    public async Task RouteToTarget_ServiceWasDeleted_ItReturnsWithItsAddress_AndHelmKeepsIt()
    {
        var spec = new { clusterIP = "10.96.7.7", selector = new { app = "old" }, ports = new[] { new { port = 1 } } };
        _cluster.Create(Kinds.Service, "old", new { spec });
        var selector = new Dictionary<string, string> { ["app"] = "new" };
        var route = new AliasRoute("new", selector, [new("redis", 6379, "6379")], "redis");
        var settings = new KubernetesSettings("prod", null, null, null, KeepsPvcs: true) { Deployment = "new" };
        var aliases = new AliasServices(_cluster.Open(), settings, new(["old"], "prod", "cluster.local", route));
        var services = new SwitchedServices(_cluster.Open(), aliases, isTls: false);
        var record = new TakeoverRecord("old", TakeoverStage.Switched, WriteFence.None, [])
        {
            Services = await services.ReadBeforeSwitchAsync(default),
        };
        _cluster.Objects.Clear();

        Assert.Single(await services.FindDriftAsync(record, default));
        await services.RouteToTargetAsync(record, default);

        Assert.Equal(spec.clusterIP, (string?)Old(Kinds.Service)["spec"]!["clusterIP"]);
        Assert.Equal("new", (string?)Old(Kinds.Service)["spec"]!["selector"]!["app"]);
        Assert.Equal("keep", HelmPolicyOf(Kinds.Service));
    }

    private JsonObject Old(string kind) => _cluster.Find(kind, "old")!;

    private string? HelmPolicyOf(string kind) => Old(kind).Metadata().Annotations.Find("helm.sh/resource-policy");
}
