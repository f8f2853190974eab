using System.Text.Json.Nodes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Drift;
using RedisInfra.Model.Health.Observed;

namespace RedisInfra.Model.Tests.Health.Rules;

/// <summary>Fields that somebody has added to a declared object.</summary>
public sealed class AddedFieldsTests
{
    private const string Policy = "{'f:internalTrafficPolicy':{}}";
    private const string Local = "{'internalTrafficPolicy':'Local'}";
    private const string Containers = "{'containers':[{'name':'redis'}]}";

    [Theory]
    [InlineData("{}", Local, Policy, "spec.internalTrafficPolicy")]
    [InlineData("{}", "{'ordinals':{'start':1}}", "{'f:ordinals':{'.':{},'f:start':{}}}", "spec.ordinals.start")]
    [InlineData("{}", "{'nodeSelector':{'a':'b'}}", "{'f:nodeSelector':{}}", "spec.nodeSelector")]
    [InlineData(
        Containers, "{'containers':[{'name':'redis','env':[{'name':'A','value':'b'}]}]}",
        "{'f:containers':{'k:{`name`:`redis`}':{'f:env':{'.':{},'k:{`name`:`A`}':{'.':{},'f:value':{}}}}}}",
        "spec.containers[redis].env[A]")]
    [InlineData("{'egress':[{}]}", "{'egress':[{'ports':[{'port':1}]}]}", "{'f:egress':{}}", "spec.egress[0].ports")]
    // The field is declared, has its default, or was set by a webhook, which owns nothing.
    [InlineData(Local, Local, Policy, "")]
    [InlineData("{}", "{'internalTrafficPolicy':'Cluster'}", Policy, "")]
    [InlineData("{}", Local, "{'f:type':{}}", "")]
    // These are the changes of kubectl rollout restart, of an autoscaler, and of a load balancer's controller.
    [InlineData(
        "{}", "{'template':{'metadata':{'annotations':{'restartedAt':'now'}}}}",
        "{'f:template':{'f:metadata':{'f:annotations':{'f:restartedAt':{}}}}}", "")]
    [InlineData("{}", "{'replicas':3}", "{'f:replicas':{}}", "")]
    [InlineData(
        "{'ports':[{'port':1}]}", "{'loadBalancerIP':'a','ports':[{'port':1,'protocol':'TCP','nodePort':2}]}",
        "{'f:loadBalancerIP':{},'f:ports':{'k:{`port`:1,`protocol`:`TCP`}':{'f:nodePort':{}}}}", "")]
    public void Find_Edit_HasTheUndeclaredFieldsOfTheEditor(string declared, string live, string owned, string paths)
    {
        var editor = new ObservedEditor("kubectl-edit", Parse(owned));

        Assert.Equal(paths, Find(declared, live, editor));
    }

    [Theory]
    [InlineData("Cluster", "")]
    [InlineData("Local", "spec.internalTrafficPolicy")]
    public void Find_RestoredObject_OnlyHasRiskyFieldsWithoutTheirDefaults(string policy, string paths)
    {
        var owned = Parse("{'f:internalTrafficPolicy':{},'f:sessionAffinity':{}}");
        var editor = new ObservedEditor("velero", owned) { WroteWholeObject = true };
        var live = "{'sessionAffinity':'None','internalTrafficPolicy':'" + policy + "'}";

        Assert.Equal(paths, Find("{}", live, editor));
    }

    /// <summary>A refresh copies the added field into the outputs.</summary>
    [Fact]
    public void Evaluate_AddedFieldAfterARefresh_NamesTheObjectTheFieldAndTheManager()
    {
        var cache = new TestDeployment();
        var applied = new AppliedObject(WithSpec("{}"), WithSpec(Local));
        cache.Declare(new DeclaredObject(Kinds.Service, "read") { Applied = applied });
        var editor = new ObservedEditor("kubectl-patch", Parse(Policy));
        cache.Change(Kinds.Service, found => found with { Content = WithSpec(Local), Editors = [editor] });

        cache.AssertFindings("RI4913 AtRisk Warn Service read");
        Assert.Contains("kubectl-patch: spec.internalTrafficPolicy.", $"{cache.Evaluate().Findings[0]}");
    }

    [Theory]
    [InlineData("service.beta.kubernetes.io/azure-load-balancer-internal", "true", true)]
    [InlineData("service.beta.kubernetes.io/aws-load-balancer-scheme", "internal", true)]
    [InlineData("networking.gke.io/load-balancer-type", "Internal", true)]
    [InlineData("metallb.io/address-pool", "office", true)]
    [InlineData("service.beta.kubernetes.io/aws-load-balancer-scheme", "internet-facing", false)]
    [InlineData("owner", "internal-tools", false)]
    public void RemovedBy_AnnotationOfKubectl_IsRefusedIfItRestrictsAccess(string name, string value, bool restricts)
    {
        var live = Parse($$"""{'metadata':{'annotations':{'{{name}}':'{{value}}'} } }""");
        var owned = Parse($$"""{'f:metadata':{'f:annotations':{'f:{{name}}':{} } } }""");
        var service = new ObservedObject(Kinds.Service, "cache", "uid", live) { KubectlFields = [owned] };

        var refusal = LoadBalancerPrivacy.CheckAnnotations(service, declared: []);

        Assert.Equal([$"metadata.annotations.{name}"], AddedFields.RemovedBy(WithSpec("{}"), service));
        Assert.Equal(restricts, $"{refusal}".Contains($"annotations: {{ {name}: \"{value}\" }}"));
        Assert.Empty(AddedFields.RemovedBy(live, service));
        Assert.Null(LoadBalancerPrivacy.CheckAnnotations(service, declared: [name]));
    }

    private static string Find(string declared, string live, ObservedEditor editor)
    {
        var applied = new AppliedObject(WithSpec(declared), WithSpec(declared));
        var found = new ObservedObject(Kinds.Service, "cache", "uid", WithSpec(live));
        return string.Join(' ', AddedFields.Find(applied, found, editor));
    }

    private static JsonObject WithSpec(string spec) => new() { ["spec"] = Parse(spec) };

    /// <summary>A backtick stands for a quote inside a string.</summary>
    private static JsonObject Parse(string json) =>
        JsonNode.Parse(json.Replace('\'', '"').Replace("`", "\\\""))!.AsObject();
}
