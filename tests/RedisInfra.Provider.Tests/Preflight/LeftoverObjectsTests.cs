using Pulumi;
using Pulumi.Experimental.Provider;

namespace RedisInfra.Provider.Tests.Preflight;

/// <summary>The preflight is deleted after a first update that failed.</summary>
public sealed class LeftoverObjectsTests
{
    private static readonly Urn s_urn = new("urn:pulumi:dev::shop::redisinfra:index:Preflight::cache-preflight");
    private readonly FakeEngine _engine = new();

    private readonly FakeKubernetes _cluster = new()
    {
        CustomKinds = { "cert-manager.io/v1/Certificate", "monitoring.coreos.com/v1/ServiceMonitor" },
    };

    public LeftoverObjectsTests()
    {
        _cluster.Add("Service", "cache-0-0-ip");
        _cluster.Add("ConfigMap", "cache-config-1");
        _cluster.Add("Secret", "cache-access");
        _cluster.Add("ServiceMonitor", "cache");
        _cluster.Add("Certificate", "cache-certificate")["spec"]!["secretName"] = "cache-certificate";
        _cluster.Add("Secret", "cache-certificate")["metadata"]!.AsObject().Remove("labels");
    }

    [Fact]
    public async Task Delete_NothingRuns_LeavesOnlyPvcsAndObjectsOfOthers()
    {
        _cluster.Add("PersistentVolumeClaim", "cache-data");
        _cluster.Add("Secret", "cache-2-access", "cache-2");
        _cluster.Add("ServiceMonitor", "test-cache", home: "test");
        // The pods of workloads don't have the labels that the provider gives its own objects.
        var stopping = _cluster.Add("Pod", "cache-0")["metadata"]!;
        stopping["deletionTimestamp"] = "2030-01-01T00:00:00Z";
        stopping["labels"]!.AsObject().Remove("redisinfra.io/deployment");
        _cluster.Add("Pod", "cache-trial")["metadata"]!["labels"]!["app.kubernetes.io/instance"] = "cache-trial";

        await DeleteAsync();

        Assert.Equal(
            [
                "PersistentVolumeClaim prod/cache-data", "Pod prod/cache-0", "Secret prod/cache-2-access",
                "ServiceMonitor prod/test-cache",
            ],
            _cluster.Objects.Keys.Order(StringComparer.Ordinal));
        Assert.Empty(_engine.Lines);
    }

    [Theory]
    [InlineData("ConfigMap", "cache-mark")]
    [InlineData("Pod", "cache-0")]
    public async Task Delete_TheDeploymentStillExists_DeletesNothing(string kind, string name)
    {
        _cluster.Add(kind, name);
        var before = _cluster.Objects.Count;

        await DeleteAsync();

        Assert.Equal(before, _cluster.Objects.Count);
        Assert.Matches(
            $"^RI4702 .* redisinfra.io/deployment=cache,.* they may be in use: {kind} prod/{name} still exists",
            Assert.Single(_engine.Lines).Message);
    }

    [Theory]
    [InlineData("Service", 1)]
    [InlineData("Pod", 6)]
    public async Task Delete_AKindCantBeListed_WarnsAndDeletesWhatIsSafe(string kind, int left)
    {
        _cluster.Forbidden = [kind];

        await DeleteAsync();

        Assert.Equal(left, _cluster.Objects.Count);
        Assert.Matches($"^RI4702 .* {kind.ToLowerInvariant()}s is forbidden", Assert.Single(_engine.Lines).Message);
    }

    [Fact]
    public async Task Delete_MonitoringInAnotherNamespace_DeletesThereToo()
    {
        _cluster.Add("ServiceMonitor", "prod-cache", @namespace: "watch");
        var inputs = Bags.Preflight().WithSpec("monitoringNamespace", new("watch"));

        await _cluster.Provider(_engine).Delete(new DeleteRequest(s_urn, "id", inputs, TimeSpan.Zero, inputs), default);

        Assert.Empty(_cluster.OfKind("ServiceMonitor", "watch"));
    }

    private Task DeleteAsync() => _cluster.Provider(_engine).Delete(
        new DeleteRequest(s_urn, "id", Bags.Preflight(), TimeSpan.Zero, Bags.Preflight()), default);
}
