using System.Text.Json.Nodes;
using RedisInfra.Cli.Previews;

namespace RedisInfra.Cli.Tests.Previews;

public sealed class PreviewEffectsTests
{
    private const string Orders = "redisinfra:index:RedisCluster";
    private readonly JsonArray _steps = [];
    private readonly JsonArray _messages = [];

    [Fact]
    public void In_NewOrUnchanged_Nothing()
    {
        Add("create", "kubernetes:apps/v1:StatefulSet", "orders-0", null, Set(2, "a"));
        Add("same", "kubernetes:apps/v1:StatefulSet", "orders-1", Set(2, "a"), Set(2, "a"));
        Say(Add("create", "redisinfra:index:ClusterTopology", "orders-topology", null, "{}"), "forms a cluster");

        Assert.Empty(PreviewEffects.In(Document));
        Assert.Equal("Effects: no data moves, and no pod restarts.\n", PreviewReview.ToText([]));
    }

    [Fact]
    public void In_OtherImageAndMoreShards_SaysWhichPodsRestartAndWhatMoves()
    {
        Add("update", "kubernetes:apps/v1:StatefulSet", "orders-0", Set(2, "a"), Set(2, "b"));
        Add("update", "kubernetes:apps/v1:StatefulSet", "orders-1", Set(2, "a"), Set(2, "b"));
        Say(Add("update", "redisinfra:index:ClusterTopology", "orders-topology", "{}", "{}"), "4,096 slots move\nso:");

        Assert.Equal(
            ["data: orders: 4,096 slots move", "restart: orders: 4 pods restart, because of image"], Lines());
    }

    [Fact]
    public void In_OrderOfRestarts_IsPartOfTheEffect()
    {
        const string Order = "restart order: orders-0-1, orders-0-0 (master)";
        Say(Add("update", "redisinfra:index:Rollout", "orders-rollout", "{}", "{}"), Order);
        Assert.Equal(
            ["restart: orders: pods restart that an earlier change hasn't reached, one after another: orders-0-1, "
                + "orders-0-0 (master)"],
            Lines());

        Add("update", "kubernetes:apps/v1:StatefulSet", "orders-0", Set(2, "a"), Set(2, "b"));
        Assert.Equal(
            ["restart: orders: 2 pods restart, because of image; one after another: orders-0-1, orders-0-0 (master)"],
            Lines());
    }

    /// <summary>The official engine reports up to three steps for it.</summary>
    [Fact]
    public void In_Replaced_SaysWhyOnce()
    {
        foreach (var op in new[] { "create-replacement", "replace", "delete-replaced" })
            Add(op, "kubernetes:core/v1:Service", "orders", "{}", "{}", "spec.clusterIP");
        Add("replace", "kubernetes:core/v1:ConfigMap", "orders-set", "{}", "{}", "data");
        Add("replace", "kubernetes:apps/v1:StatefulSet", "orders-0", "{}", "{}", "spec.volumeClaimTemplates[0].spec");

        Assert.Equal(
            ["replace: orders: Service orders is deleted and created again, because of spec.clusterIP"], Lines());
    }

    [Theory]
    [InlineData("claims", "retain", "data: orders: it is removed; its volumes are kept")]
    [InlineData("claims", "delete", "data-loss: orders: it is removed, and its claims are deleted")]
    [InlineData("ephemeral", "retain",
        "data-loss: orders: it is removed with all its keys, because its storage is ephemeral")]
    public void In_Removed_SaysWhatBecomesOfItsData(string storage, string policy, string expected)
    {
        Add("delete", "redisinfra:index:Preflight", "orders-preflight",
            $$"""{ "lasting": { "Storage": "{{storage}}" } }""", null);
        Add("delete", "redisinfra:index:ClusterDrain", "orders-drain",
            $$"""{ "kubernetes": { "claimPolicy": "{{policy}}" } }""", null);

        Assert.Equal([expected], Lines());
    }

    /// <summary>A component warns in every preview, but keys are only lost when its pod restarts.</summary>
    [Theory]
    [InlineData("a", 0)]
    [InlineData("b", 1)]
    public void In_PodWithTheOnlyCopyRestarts_IsDataLoss(string image, int losses)
    {
        var component = Urn("redisinfra:index:RedisCluster", "orders");
        Say(component, "RI2051 RedisCluster \"orders\": keys are lost with the pod.");
        Add("update", "kubernetes:apps/v1:StatefulSet", "orders-0", Set(1, "a"), Set(1, image));

        Assert.Equal(losses, Lines().Count(line => line == "data-loss: orders: keys are lost with the pod."));
    }

    [Fact]
    public void ToMarkdown_Effects_AreRowsOfATable() => Assert.Equal(
        """
        | effect | deployment | what happens |
        |---|---|---|
        | **data-loss** | orders | a \| b |

        Resources: 3 same.

        """,
        PreviewReview.ToMarkdown([new(EffectKind.DataLoss, "orders", "a | b")], new JsonObject { ["same"] = 3 }));

    private JsonObject Document => new() { ["steps"] = _steps.DeepClone(), ["diagnostics"] = _messages.DeepClone() };

    private string[] Lines() => [.. PreviewReview.ToText(PreviewEffects.In(Document)).Split('\n')[1..^1]
        .Select(line => line.Trim())];

    private static string Set(int replicas, string image) =>
        $$"""
        { "spec": { "replicas": {{replicas}}, "template": { "spec": { "containers": [{ "image": "{{image}}" }] } } } }
        """;

    private static string Urn(string type, string name) => $"urn:pulumi:dev::shop::{type}::{name}";

    private string Add(string op, string type, string name, string? old, string? now, string reason = "")
    {
        var urn = Urn($"{Orders}${type}", name);
        var step = new JsonObject { ["op"] = op, ["urn"] = urn };
        foreach (var (state, inputs) in new[] { ("oldState", old), ("newState", now) })
        {
            if (inputs is null)
                continue;
            step[state] = new JsonObject
            {
                ["custom"] = true,
                ["parent"] = Urn(Orders, "orders"),
                ["inputs"] = JsonNode.Parse(inputs),
            };
        }

        if (reason.Length > 0)
            step["replaceReasons"] = new JsonArray(reason);
        _steps.Add(step);
        return urn;
    }

    private void Say(string urn, string message) =>
        _messages.Add(new JsonObject { ["urn"] = urn, ["message"] = message, ["severity"] = "info" });
}
