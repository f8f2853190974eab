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

    private readonly PreviewBuilder _preview = new(Standalone, "cache");

    private PreviewReport Report => new PreviewReporter([], null).Review(_preview.Build(), new());

    [Theory]
    [InlineData("delete", "delete")]
    [InlineData("same", "delete")]
    [InlineData("same", "replace")]
    public void Review_NamespaceIsDeleted_IsALossAlthoughPvcsAreRetained(string ofDeployment, string ofNamespace)
    {
        AddDeployment(ofDeployment);
        _preview.Add(ofNamespace, Namespace, "ns", """{ "metadata": { "name": "shop" } }""");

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
            _preview.AddChild("delete", "kubernetes:core/v1:PersistentVolume", "cache-nfs-pv");
        _preview.Add("delete", Namespace, "ns", $$"""{ "metadata": { "name": "{{name}}" } }""");
        _preview.LastStep["oldState"]!["retainOnDelete"] = isRetained;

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
        _preview.AddChild("delete", Pvc, "a", $$"""{ "metadata": {{metadata}} }""");

        Assert.Equal(isLoss, Report.Effects.Any(effect => effect.Kind == EffectKind.DataLoss));
    }

    private void AddDeployment(string op)
    {
        var pvcs = new PvcGroup("data", ["cache-data"], IsRetained: true) { Bytes = 1 << 30 };
        var footprint = SpecJson.Write(new Footprint(pvcs.Totals) { DataPvcs = [pvcs] });
        _preview.Add(op, Standalone, "cache");
        _preview.AddChild(op, "kubernetes:apps/v1:StatefulSet", "cache",
            """{ "metadata": { "annotations": { "redisinfra.io/durability": "volume" } } }""");
        _preview.AddChild(op, "redisinfra:index:HealthCheck", "cache-last-check",
            $$"""{ "kubernetes": { "namespace": "shop" }, "footprint": {{footprint}} }""");
    }
}
