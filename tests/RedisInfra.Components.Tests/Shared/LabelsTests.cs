using System.Text.Json.Nodes;
using Pulumi.Experimental;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;

namespace RedisInfra.Components.Tests.Shared;

public sealed class LabelsTests
{
    [Theory, Topologies]
    public async Task Labels_Declared_AreInAllMetadataButInNoSelectorOrPvcTemplate(string topology)
    {
        var run = await ClusterRun.OfAsync(
            () => FullDeployment.Declare(topology, "cache", args => args.Labels.Add("team", "shop")));

        var maps = run.Mocks.Requests.SelectMany(request => MapsIn(FakeKubernetes.ToJson(request.Inputs)));
        foreach (var map in maps)
        {
            var path = map.GetPath();
            var isImmutable = path.Contains("selector", StringComparison.OrdinalIgnoreCase)
                || path.Contains("volumeClaimTemplates");
            // The provider adds the labels to the manifests that it gets.
            var isForProvider = path.StartsWith("$.spec") && map.Root["kubernetes"] is not null;
            if (isImmutable)
                Assert.False(map.ContainsKey("team"), path);
            else if (path.EndsWith("metadata.labels") && !isForProvider)
                Assert.True(map.ContainsKey("team"), path);
        }
    }

    [Theory, Topologies, Trait("Category", "Default")]
    public async Task Up_LabelsAreAddedChangedAndRemoved_AllObjectsFollowAndPvcsStay(string topology)
    {
        var stack = await FakeStack.DeployAsync(topology);
        var pvcs = stack.Cluster.OfKind(Kinds.Pvc).ConvertAll(pvc => pvc.Uid());
        string[] kinds = [Kinds.Pvc, Kinds.Secret, Kinds.Service, Kinds.StatefulSet, "ConfigMap"];

        foreach (var team in new[] { "shop", "blog", null })
        {
            await stack.UpAsync(team is null ? "" : $"labels: {{ team: {team} }}");

            var outdated = kinds.SelectMany(kind => stack.Cluster.OfKind(kind, "prod"))
                .Where(found => (string?)found["metadata"]!["labels"]?["team"] != team);
            Assert.Empty(outdated.Select(found => $"{found.Kind()} {found.Name()}"));
        }

        Assert.Equal(pvcs, stack.Cluster.OfKind(Kinds.Pvc).Select(pvc => pvc.Uid()));
    }

    [Fact]
    public Task Labels_ReservedOrMalformed_AreRefusedTogether() => new FakeStack("standalone").RefusesAsync(
        "labels: { app.kubernetes.io/instance: a, redisinfra.io/seed: b, team: 'c d' }",
        "\"app.kubernetes.io/instance\" itself", "\"redisinfra.io/seed\" itself", "\"c d\" isn't valid");

    [Theory, InlineData("cache-preflight"), InlineData("cache-topology")]
    public async Task Preview_LabelsAreUnknown_SaysTheSameAsWithoutLabels(string resource)
    {
        var (urn, inputs, _) = (await FakeStack.DeployAsync("cluster")).State[resource];
        Assert.True(inputs["kubernetes"].TryGetMap(out var target));

        var usual = await PreviewAsync(new(target));
        var withLabels = await PreviewAsync(new(target.SetItem("labels", PropertyValue.Computed)));

        Assert.Equal(usual, withLabels);

        async Task<string> PreviewAsync(PropertyValue kubernetes)
        {
            var engine = new FakeEngine();
            await new FakeStack("cluster").Cluster.Provider(engine).Create(
                new(urn, inputs.SetItem("kubernetes", kubernetes), TimeSpan.Zero, preview: true), default);
            return string.Join('\n', engine.Lines.Select(line => line.Message));
        }
    }

    private static IEnumerable<JsonObject> MapsIn(JsonNode? node) => node switch
    {
        JsonObject map => map.SelectMany(entry => MapsIn(entry.Value)).Append(map),
        JsonArray list => list.SelectMany(MapsIn),
        _ => [],
    };
}
