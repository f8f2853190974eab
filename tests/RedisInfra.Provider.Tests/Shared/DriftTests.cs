using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tests.Shared;

/// <summary>An engine compares in every run; when nothing declared has changed, the servers are looked at.</summary>
public sealed class DriftTests
{
    private readonly FakeEngine _engine = new();

    [Theory]
    [InlineData("ClusterTopology")]
    [InlineData("SentinelTopology")]
    [InlineData("RingTopology")]
    [InlineData("ZookeeperTopology")]
    public async Task Diff_ClusterCantBeReached_IsAChangeAndAWarning(string kind)
    {
        Assert.True(await DiffersAsync(kind, () => throw new IOException("connection refused")));

        Assert.Contains(": connection refused. ", Assert.Single(_engine.Unchecked));
    }

    [Theory]
    [InlineData("ClusterTopology", "cache-0-0")]
    [InlineData("SentinelTopology", "cache-0, cache-1, cache-sentinel-0")]
    [InlineData("RingTopology", "cache-0")]
    [InlineData("ZookeeperTopology", "cache-0")]
    public async Task Diff_NobodyAnswers_IsAChangeAndAWarning(string kind, string pod)
    {
        Assert.True(await DiffersAsync(kind, () => new FakePods()));

        Assert.Contains(_engine.Unchecked, warning => warning.Contains(pod, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("ClusterTopology", false)]
    [InlineData("ClusterTopology", true)]
    [InlineData("SentinelTopology", false)]
    [InlineData("SentinelTopology", true)]
    [InlineData("RingTopology", false)]
    [InlineData("RingTopology", true)]
    [InlineData("ZookeeperTopology", false)]
    [InlineData("ZookeeperTopology", true)]
    public async Task Preview_CantLook_WarnsOnlyIfTheDeploymentExists(string kind, bool isClusterThere)
    {
        var inputs = TopologyBags.Of(kind).SetItem("kubernetes", Bags.Kubernetes());
        var provider = Provider(() => isClusterThere ? new FakePods()
            : throw new UnreachableException(KubernetesErrors.ApiServerUnreachable.At("context")));

        await provider.Create(new CreateRequest(UrnOf(kind), inputs, TimeSpan.Zero, preview: true), default);
        Assert.DoesNotContain(_engine.Lines, line => line.Severity == LogSeverity.Warning);
        await provider.Update(
            new UpdateRequest(UrnOf(kind), "prod/cache", inputs, inputs, TimeSpan.Zero, [], true, inputs), default);

        Assert.NotEmpty(_engine.Unchecked);
    }

    [Theory]
    [InlineData("ClusterTopology")]
    [InlineData("RingTopology")]
    [InlineData("ZookeeperTopology")]
    public async Task Preview_IsRefused_Fails(string kind)
    {
        var inputs = TopologyBags.Of(kind).SetItem("kubernetes", Bags.Kubernetes());
        var refusal = new DiagnosticException(KubernetesErrors.ForeignObject.At("Secret"));
        var preview = new UpdateRequest(UrnOf(kind), "prod/cache", inputs, inputs, TimeSpan.Zero, [], true, inputs);

        var failure = await Record.ExceptionAsync(() => Provider(() => throw refusal).Update(preview, default));

        Assert.Same(refusal, failure);
        Assert.Empty(_engine.Unchecked);
    }

    [Theory]
    [InlineData("ClusterTopology")]
    [InlineData("SentinelTopology")]
    [InlineData("RingTopology")]
    [InlineData("ZookeeperTopology")]
    public async Task Diff_PodsWereRolled_IsAnUpdate(string kind)
    {
        var old = TopologyBags.Of(kind).SetItem("kubernetes", Bags.Kubernetes());
        var diff = await DiffAsync(
            kind, () => new FakePods(), old, old.SetItem("workloads", Bags.List(new PropertyValue("cache@1"))));

        Assert.Equal((true, "workloads"), (diff.Changes, Assert.Single(diff.Diffs!)));
        Assert.Empty(diff.Replaces!);
    }

    private async Task<bool> DiffersAsync(string kind, Func<IKubernetesPods> open)
    {
        var inputs = TopologyBags.Of(kind).SetItem("kubernetes", Bags.Kubernetes());
        return (await DiffAsync(kind, open, inputs, inputs)).Changes is true;
    }

    private Task<DiffResponse> DiffAsync(
        string kind, Func<IKubernetesPods> open, ImmutableDictionary<string, PropertyValue> old,
        ImmutableDictionary<string, PropertyValue> desired) =>
        Provider(open).Diff(new DiffRequest(UrnOf(kind), "prod/cache", old, desired, [], old), CancellationToken.None);

    private RedisInfraProvider Provider(Func<IKubernetesPods> open) => new(_engine, new ProviderEnvironment(
        TimeProvider.System, (_, _) => Task.FromResult(open()), CancellationToken.None));

    private static Urn UrnOf(string kind) => new($"urn:pulumi:dev::redis::redisinfra:index:{kind}::cache");
}
