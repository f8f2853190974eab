using System.Text.Json.Nodes;
using Pulumi.Experimental.Provider;

namespace RedisInfra.Provider.Tests.Rollout;

/// <summary>kubectl, a webhook or a transform has changed the template.</summary>
public sealed partial class DataCheckTests
{
    private const string FieldsOfKubectl =
        """{ "manager": "kubectl-set", "fieldsV1": { "f:spec": { "f:template": { "f:spec": {} } } } }""";

    [Theory]
    [InlineData("RollingUpdate", "edited", "redis:8.8", true)]
    [InlineData("RollingUpdate", "declared", "redis:8.8", true)]
    [InlineData("OnDelete", "edited", "redis:9.0", true)]
    [InlineData("OnDelete", "earlier-edit", "redis:8.9", true)]
    [InlineData("OnDelete", "declared", "redis:8.8", false)]
    public async Task Check_TemplateWasEditedByHand_ChecksThePodsThatTheRevertRestarts(
        string strategy, string revision, string image, bool isRefused)
    {
        _info = "aof_enabled:1\naof_last_write_status:err\ndb0:keys=5";
        ChangeImage(strategy, isByHand: true);
        var pod = _cluster.Pod("cache-0");
        pod["metadata"]!["labels"]!["controller-revision-hash"] = revision;
        pod["spec"]!["containers"]![0]!["image"] = image;

        var refusals = await RefusalsAsync(Inputs());

        Assert.Equal(isRefused, refusals.Any(refusal => refusal.StartsWith("RI4801 ", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Check_WebhookHasChangedTheTemplate_RestartsNothing()
    {
        ChangeImage("RollingUpdate", isByHand: false);
        var state = await CheckAsync(Inputs());

        Assert.False(await DiffersAsync(state, await CheckAsync(state)));
        Assert.Empty(_engine.Lines);
    }

    [Fact]
    public async Task Check_TransformHasRemovedADeclaredField_RestartsNothing()
    {
        _persists = false;
        ChangeImage("OnDelete", isByHand: true);
        var managers = _cluster.Objects["StatefulSet prod/cache"]["metadata"]!["managedFields"]!.AsArray();
        managers[0]!["manager"] = "pulumi-kubernetes";
        managers.RemoveAt(1);

        Assert.Empty(await RefusalsAsync(Inputs()));
    }

    [Theory]
    [InlineData(true, "edited")]
    [InlineData(false, "deleted-revision")]
    public async Task Check_UndeclaredRestartWithTheCodeOfTheLastChange_IsRefused(bool isByHand, string revision)
    {
        _persists = false;
        var code = Assert.Single(await RefusalsAsync(Inputs())).Split(' ').First(word => word.StartsWith("change-"));
        var state = await CheckAsync(Inputs(), code);
        ChangeImage("OnDelete", isByHand);
        _cluster.Pod("cache-0")["metadata"]!["labels"]!["controller-revision-hash"] = revision;

        var answer = await _provider.Check(
            new CheckRequest(s_urn, state, Inputs().WithSpec("allowDataLoss", new(code)), []), default);

        Assert.StartsWith("RI4801 ", Assert.Single(answer.Failures!).Reason);
    }

    /// <summary>Only a change by hand takes the field away from our manager. The pod has the new revision.</summary>
    private void ChangeImage(string strategy, bool isByHand)
    {
        var container = new JsonObject { ["f:name"] = new JsonObject() };
        if (!isByHand)
            container["f:image"] = new JsonObject();
        var set = JsonNode.Parse("""
            { "apiVersion": "apps/v1", "kind": "StatefulSet",
              "metadata": { "name": "cache", "namespace": "prod", "generation": 2,
                "annotations": { "redisinfra.io/template": "new" },
                "managedFields": [{ "fieldsV1": {
                  "f:metadata": { "f:annotations": { "f:redisinfra.io/template": {} } },
                  "f:spec": { "f:template": { "f:spec": { "f:containers": {} } } } } }] },
              "spec": { "template": { "spec": { "containers": [{ "name": "redis", "image": "redis:9.0" }] } } },
              "status": { "observedGeneration": 2, "updateRevision": "edited" } }
            """)!.AsObject();
        var metadata = set["metadata"]!;
        var fields = metadata["managedFields"]![0]!["fieldsV1"]!;
        fields["f:spec"]!["f:template"]!["f:spec"]!["f:containers"]!["""k:{"name":"redis"}"""] = container;
        if (isByHand)
            metadata["managedFields"]!.AsArray().Add(JsonNode.Parse(FieldsOfKubectl));
        metadata["labels"] = _cluster.Objects["StatefulSet prod/cache"]["metadata"]!["labels"]!.DeepClone();
        set["spec"]!["updateStrategy"] = new JsonObject { ["type"] = strategy };
        _cluster.Objects["StatefulSet prod/cache"] = set;

        var pod = _cluster.Pod("cache-0")["metadata"]!;
        pod["uid"] = "uid-of-cache-0";
        pod["labels"]!["controller-revision-hash"] = "edited";
        pod["ownerReferences"] = JsonNode.Parse("""[{ "kind": "StatefulSet", "name": "cache" }]""");
    }
}
