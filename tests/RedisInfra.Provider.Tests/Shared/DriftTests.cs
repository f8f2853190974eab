using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Shared;

/// <summary>An engine compares in every run; when nothing declared has changed, the servers are looked at.</summary>
public sealed class DriftTests
{
    private static readonly Urn s_urn = TopologyBags.Topology;
    private readonly FakeEngine _engine = new();

    [Theory]
    [InlineData("cluster")]
    [InlineData("sentinel")]
    [InlineData("twemproxy")]
    [InlineData("zookeeper")]
    public async Task Diff_ClusterCantBeReached_IsAChangeAndAWarning(string kind)
    {
        Assert.True(await DiffersAsync(kind, () => throw new IOException("connection refused")));

        Assert.Contains(": connection refused. ", Assert.Single(_engine.Unchecked));
    }

    [Theory]
    [InlineData("cluster", "cache-0-0")]
    [InlineData("sentinel", "cache-0, cache-1, cache-sentinel-0")]
    [InlineData("twemproxy", "cache-0")]
    [InlineData("zookeeper", "cache-0")]
    public async Task Diff_NobodyAnswers_IsAChangeAndAWarning(string kind, string pod)
    {
        Assert.True(await DiffersAsync(kind, () => new FakeKubernetes().Open()));

        Assert.Contains(_engine.Unchecked, warning => warning.Contains(pod, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("cluster", false)]
    [InlineData("cluster", true)]
    [InlineData("sentinel", false)]
    [InlineData("sentinel", true)]
    [InlineData("twemproxy", false)]
    [InlineData("twemproxy", true)]
    [InlineData("zookeeper", false)]
    [InlineData("zookeeper", true)]
    public async Task Preview_CantLook_WarnsOnlyIfTheDeploymentExists(string kind, bool isClusterThere)
    {
        var inputs = TopologyBags.ForKind(kind);
        var provider = Provider(() => isClusterThere ? new FakeKubernetes().Open()
            : throw new UnreachableException(KubernetesErrors.ApiServerUnreachable.At("context")));

        await provider.Create(new CreateRequest(s_urn, inputs, TimeSpan.Zero, preview: true), default);
        Assert.DoesNotContain(_engine.Lines, line => line.Severity == LogSeverity.Warning);
        await provider.Update(
            new UpdateRequest(s_urn, "prod/cache", inputs, inputs, TimeSpan.Zero, [], true, inputs), default);

        Assert.NotEmpty(_engine.Unchecked);
    }

    [Theory]
    [InlineData("cluster")]
    [InlineData("twemproxy")]
    [InlineData("zookeeper")]
    public async Task Preview_IsRefused_Fails(string kind)
    {
        var inputs = TopologyBags.ForKind(kind);
        var refusal = new DiagnosticException(KubernetesErrors.ForeignObject.At("Secret"));
        var preview = new UpdateRequest(s_urn, "prod/cache", inputs, inputs, TimeSpan.Zero, [], true, inputs);

        var failure = await Record.ExceptionAsync(() => Provider(() => throw refusal).Update(preview, default));

        Assert.Same(refusal, failure);
        Assert.Empty(_engine.Unchecked);
    }

    [Theory]
    [InlineData("cluster")]
    [InlineData("sentinel")]
    [InlineData("twemproxy")]
    [InlineData("zookeeper")]
    public async Task Diff_PodsWereRolled_IsAnUpdate(string kind)
    {
        var old = TopologyBags.ForKind(kind);
        var diff = await DiffAsync(
            () => new FakeKubernetes().Open(), old, old.SetItem("workloads", Bags.List(new PropertyValue("cache@1"))));

        Assert.Equal((true, "workloads"), (diff.Changes, Assert.Single(diff.Diffs!)));
        Assert.Empty(diff.Replaces!);
    }

    /// <summary>Another name of a pool or an ensemble must not delete its drain, which would delete its PVCs.</summary>
    [Theory]
    [InlineData("cluster", "name", true)]
    [InlineData("sentinel", "masterName", true)]
    [InlineData("twemproxy", "name", false)]
    [InlineData("zookeeper", "name", false)]
    public async Task Diff_AnotherName_ReplacesOnlyClustersAndSets(string kind, string property, bool isReplaced)
    {
        var old = TopologyBags.ForKind(kind);
        Assert.True(old["spec"].TryGetMap(out var spec));
        var renamed = old.SetItem("spec", new(spec.SetItem(property, new("other"))));

        var diff = await DiffAsync(() => new FakeKubernetes().Open(), old, renamed);

        Assert.Equal(isReplaced, diff.Replaces!.Contains("spec"));
    }

    private async Task<bool> DiffersAsync(string kind, Func<IKubeClient> open)
    {
        var inputs = TopologyBags.ForKind(kind);
        return (await DiffAsync(open, inputs, inputs)).Changes is true;
    }

    private Task<DiffResponse> DiffAsync(
        Func<IKubeClient> open, ImmutableDictionary<string, PropertyValue> old,
        ImmutableDictionary<string, PropertyValue> desired) =>
        Provider(open).Diff(new DiffRequest(s_urn, "prod/cache", old, desired, [], old), CancellationToken.None);

    private RedisInfraProvider Provider(Func<IKubeClient> open) => new(_engine, new ProviderEnvironment(
        TimeProvider.System, (_, _) => Task.FromResult(open()), CancellationToken.None));
}
