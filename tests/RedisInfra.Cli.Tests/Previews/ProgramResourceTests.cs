using System.Text.Json.Nodes;
using RedisInfra.Cli.Previews;
using RedisInfra.Model.Cost;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;

namespace RedisInfra.Cli.Tests.Previews;

/// <summary>What the deletion of a program's own resources does to a deployment.</summary>
public sealed class ProgramResourceTests
{
    private const string Standalone = "redisinfra:index:RedisStandalone";
    private const string Namespace = "kubernetes:core/v1:Namespace";
    private const string Pvc = "kubernetes:core/v1:PersistentVolumeClaim";
    private const string Loss = "data-loss: cache: its namespace shop is deleted, with all pods and PVCs in it";

    private readonly JsonArray _steps = [];

    private PreviewReport Report => new PreviewReview([], null).Review(
        PreviewDocument.Read(new JsonObject { ["steps"] = _steps.DeepClone() }), new());

    [Theory]
    [InlineData("delete", "delete")]
    [InlineData("same", "delete")]
    [InlineData("same", "replace")]
    public void Review_NamespaceIsDeleted_IsALossAlthoughPvcsAreRetained(string ofDeployment, string ofNamespace)
    {
        AddDeployment(ofDeployment);
        Add(ofNamespace, Namespace, "ns", """{ "metadata": { "name": "shop" } }""");

        Assert.Equal(Loss, $"{Report.Effects[0]}");
        Assert.DoesNotContain("kept", Report.ToText());
    }

    [Theory]
    [InlineData("other", false, false)]
    [InlineData("shop", true, false)]
    [InlineData("shop", false, true)]
    public void Review_DataOutlivesTheNamespaceResource_IsKept(string name, bool isRetained, bool isOnNfs)
    {
        AddDeployment("delete");
        if (isOnNfs)
            AddChild("delete", "kubernetes:core/v1:PersistentVolume", "cache-nfs-pv", "{}");
        Add("delete", Namespace, "ns", $$"""{ "metadata": { "name": "{{name}}" } }""")["retainOnDelete"] = isRetained;

        Assert.Equal("data: cache: it is removed; its volumes are kept", $"{Assert.Single(Report.Effects)}");
        Assert.Contains("Servers are removed, and their keys stay on their volumes.", Report.ToMarkdown());
    }

    [Theory]
    [InlineData("""{ "name": "uploads" }""", false)]
    [InlineData("""{ "labels": { "app.kubernetes.io/managed-by": "redisinfra" } }""", true)]
    [InlineData("""{ "labels": "[secret]" }""", true)]
    public void Review_PvcBelowOurComponentIsDeleted_IsALossUnlessItIsThePrograms(string metadata, bool isLoss)
    {
        AddDeployment("same");
        AddChild("delete", Pvc, "a", $$"""{ "metadata": {{metadata}} }""");

        Assert.Equal(isLoss, Report.Effects.Any(effect => effect.Kind == EffectKind.DataLoss));
    }

    private void AddDeployment(string op)
    {
        var pvcs = new PvcGroup("data", ["cache-data"], IsRetained: true) { Bytes = 1 << 30 };
        var footprint = SpecJson.Write(new Footprint(pvcs.Totals) { DataPvcs = [pvcs] });
        Add(op, Standalone, "cache", "{}");
        AddChild(op, "kubernetes:apps/v1:StatefulSet", "cache",
            """{ "metadata": { "annotations": { "redisinfra.io/durability": "volume" } } }""");
        AddChild(op, "redisinfra:index:HealthCheck", "cache-last-check",
            $$"""{ "kubernetes": { "namespace": "shop" }, "footprint": {{footprint}} }""");
    }

    private void AddChild(string op, string type, string name, string inputs) =>
        Add(op, $"{Standalone}${type}", name, inputs, parent: $"urn:pulumi:dev::shop::{Standalone}::cache");

    /// <returns>The old state.</returns>
    private JsonObject Add(string op, string type, string name, string inputs, string parent = "")
    {
        var state = new JsonObject { ["parent"] = parent, ["inputs"] = JsonNode.Parse(inputs) };
        _steps.Add(new JsonObject
        {
            ["op"] = op,
            ["urn"] = $"urn:pulumi:dev::shop::{type}::{name}",
            ["oldState"] = state,
            ["newState"] = op == "delete" ? null : state.DeepClone(),
        });
        return state;
    }
}
