using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace StandIns.Plugins.Tests.Kubernetes;

public sealed partial class KubernetesProviderTests
{
    [Theory]
    [InlineData("{metadata: {name: a, namespace: ns}, data: {x: y}}",
        "{metadata: {name: a, namespace: ns}, data: {x: z}}", true)]
    [InlineData("{metadata: {name: a, namespace: ns}, data: {x: y}}",
        "{metadata: {name: b, namespace: ns}, data: {x: y}}", false)]
    [InlineData("{metadata: {name: a, annotations: {pulumi.com/autonamed: 'true'}}, data: {x: y}}",
        "{metadata: {name: a, annotations: {pulumi.com/autonamed: 'true'}}, data: {x: z}}", false)]
    public async Task Diff_Replacement_DeletesFirstWhereTheNameIsFixed(string old, string now, bool expected)
    {
        var kind = Manifest.Of("{apiVersion: v1, kind: ConfigMap}");
        var provider = await ProviderAsync();

        var diff = await provider.Diff(new(
            UrnOf(ConfigMap), "ns/a", Bag.Empty, kind.AddRange(Manifest.Of(now)), [],
            kind.AddRange(Manifest.Of(old))), default);

        Assert.NotEmpty(diff.Replaces!);
        Assert.Equal(expected, diff.DeleteBeforeReplace);
    }

    [Theory]
    [InlineData("{context: a}", "{context: b}", "context")]
    [InlineData("{context: a}", "{context: a2}", "")]
    [InlineData("{context: a}", "{context: ???}", "context")]
    [InlineData("{context: a, namespace: x}", "{context: a, namespace: y}", "")]
    [InlineData("{context: a, clusterIdentifier: x}", "{context: b, clusterIdentifier: x}", "")]
    [InlineData("{context: a, clusterIdentifier: x}", "{context: a, clusterIdentifier: y}", "clusterIdentifier")]
    public async Task DiffConfig_AnotherCluster_ReplacesWhatLivesThere(string old, string now, string replaces)
    {
        var provider = await ProviderAsync();

        var diff = await provider.DiffConfig(new(
            UrnOf("pulumi:providers:kubernetes"), "id", Bag.Empty, Manifest.Of(now), [], Manifest.Of(old)), default);

        Assert.True(diff.Changes);
        Assert.Equal(replaces, string.Join(",", diff.Replaces!));
    }

    [Theory]
    [InlineData("resources: {requests: {storage: 1Gi}}", "resources: {requests: {storage: 1024Mi}}", false)]
    [InlineData("resources: {requests: {storage: 1.5Gi}}", "resources: {requests: {storage: 1536Mi}}", false)]
    [InlineData("resources: {limits: {cpu: '0.5'}}", "resources: {limits: {cpu: 500m}}", false)]
    [InlineData("resources: {requests: {storage: 1Gi}}", "resources: {requests: {storage: '1073741824'}}", true)]
    [InlineData("resources: {requests: {storage: 1Gi}}", "resources: {requests: {storage: 2Gi}}", true)]
    [InlineData("volumeName: 1Gi", "volumeName: 1024Mi", true)]
    [InlineData("volumeName: a", "volumeName: a, accessModes: []", false)]
    public async Task Diff_OtherNotation_IsNormalizedAsByTheOfficialProvider(string old, string now, bool differs)
    {
        var provider = await ProviderAsync();

        var diff = await provider.Diff(
            new(UrnOf("kubernetes:core/v1:PersistentVolumeClaim"), "ns/a", Bag.Empty, Claim(now), [], Claim(old)),
            default);

        Assert.Equal(differs, diff.Changes);

        static Bag Claim(string spec) =>
            Manifest.Of($"{{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: a}}, spec: {{{spec}}}}}");
    }

    [Fact]
    public async Task Diff_IgnoredChange_IsNone()
    {
        var provider = await ProviderAsync();

        var diff = await provider.Diff(new(
            UrnOf(ConfigMap), "ns/a", Bag.Empty, Manifest.Of("{kind: ConfigMap, data: {x: z}}"), ["data.x"],
            Manifest.Of("{kind: ConfigMap, data: {x: y}}")), default);

        Assert.False(diff.Changes);
    }
}
