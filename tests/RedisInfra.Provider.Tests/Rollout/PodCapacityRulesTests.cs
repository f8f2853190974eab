using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Contract.Rollout;
using RedisInfra.Kubernetes;
using RedisInfra.Provider.Rollout;

namespace RedisInfra.Provider.Tests.Rollout;

public sealed class PodCapacityRulesTests
{
    private static readonly V1Pod[] s_running = [Pod("256Mi").As<V1Pod>(), Pod("256Mi").As<V1Pod>()];

    [Theory]
    [InlineData("512Mi", "limits.memory", "1Gi", "512Mi", null)]
    [InlineData("513Mi", "limits.memory", "1Gi", "512Mi", "need 1.0 GiB of limits.memory, and ResourceQuota q allows")]
    [InlineData("600Mi", "memory", "1Gi", "512Mi", "need 1.2 GiB of requests.memory")]
    [InlineData("256Mi", "pods", "2", "2", null)]
    [InlineData("256Mi", "pods", "1", "2", "need 2 of pods")]
    [InlineData("256Mi", "requests.cpu", "400m", "500m", "need 0.5 of requests.cpu")]
    [InlineData("256Mi", "services", "1", "2", null)]
    public void Quota_NewPodsInThePlaceOfTheOld_MustFit(
        string memory, string name, string hard, string used, string? why)
    {
        var quota = Json($$"""
            { "metadata": { "name": "q" },
              "status": { "hard": { "{{name}}": "{{hard}}" }, "used": { "{{name}}": "{{used}}" } } }
            """);

        var risk = PodCapacityRules.Quota("q", Declared(memory), s_running, [quota.As<V1ResourceQuota>()]);

        Assert.Equal(why is null, risk is null);
        Assert.Contains(why ?? "", risk?.Finding.Text ?? "");
    }

    [Theory]
    [InlineData("high", true)]
    [InlineData("low", false)]
    public void Quota_OfAPriorityClass_OnlyCountsItsPods(string priority, bool isRefused)
    {
        var quota = Json("""
            { "spec": { "scopeSelector": { "matchExpressions":
                [ { "scopeName": "PriorityClass", "operator": "In", "values": [ "high" ] } ] } },
              "status": { "hard": { "pods": "1" }, "used": { "pods": "0" } } }
            """);
        var declared = Declared("256Mi", $"\"priorityClassName\": \"{priority}\",");

        Assert.Equal(
            isRefused, PodCapacityRules.Quota("q", declared, s_running, [quota.As<V1ResourceQuota>()]) is not null);
    }

    [Theory]
    [InlineData("1Gi", "", null)]
    [InlineData("3Gi", "", "would need 3.0 GiB of memory and 0.25 CPU, and the largest node has 2.0 GiB")]
    [InlineData("3Gi", "\"tolerations\": [ { \"key\": \"big\" } ],", null)]
    [InlineData("256Mi", "\"nodeSelector\": { \"disk\": \"ssd\" },", "No node accepts")]
    public void MissingNode_OneMustTakeThePodAndBeLargeEnough(string memory, string more, string? why)
    {
        JsonObject[] nodes =
        [
            Json("""{ "status": { "allocatable": { "memory": "2097152Ki", "cpu": "2" } } }"""),
            Json("""
                { "spec": { "taints": [ { "key": "big", "effect": "NoSchedule" } ] },
                  "status": { "allocatable": { "memory": "64Gi", "cpu": "8" } } }
                """),
        ];

        var missing = PodCapacityRules.MissingNode(Declared(memory, more), nodes.Select(KubeModels.As<V1Node>));

        Assert.True(PodCapacityRules.NeedsOtherNode(Declared(memory, more), s_running[0]));
        Assert.Equal(why is null, missing is null);
        Assert.Contains(why ?? "", missing ?? "");
    }

    [Fact]
    public void AsTestPod_FullSize_RequestsAsMuchAsThePodWithItsSidecars()
    {
        var declared = Declared("4Gi", """
            "initContainers": [
              { "name": "tunnel", "restartPolicy": "Always", "resources": { "requests": { "cpu": "1" } } } ],
            """);

        var spec = declared.AsTestPod("prod", "q-trial", isFullSize: true).As<V1Pod>().Spec;

        Assert.Equal(4L << 30, PodResources.Total(spec, spec, "requests", "memory"));
        Assert.Equal(1.25m, PodResources.Total(spec, spec, "requests", "cpu"));
    }

    [Fact]
    public void AsTestPod_PodOfAServer_HasNeitherItsDataNorItsClients()
    {
        var trial = Declared("4Gi").AsTestPod("prod", "q-trial");

        Assert.Equal("q-trial", (string?)trial["metadata"]!["labels"]!["app.kubernetes.io/instance"]);
        Assert.Equal(
            """[{"name":"config","configMap":{}},{"name":"data","emptyDir":{}}]""",
            trial["spec"]!["volumes"]!.ToJsonString());
        Assert.Equal(128 << 20, PodResources.MemoryLimit(trial.As<V1Pod>().Spec));
    }

    [Fact]
    public void AsTestPod_PodWithAdditions_TriesAllButSidecars()
    {
        var declared = Declared("4Gi", """
            "initContainers": [ { "name": "fetch" }, { "name": "tunnel", "restartPolicy": "Always" },
              { "name": "agent", "restartPolicy": "Always", "command": [ "redisinfra-agent.dll" ] } ],
            """);
        declared.Spec["containers"]!.AsArray().Add(Json("""{ "name": "logs" }"""));
        declared.Spec["volumes"]!.AsArray().Add(Json("""{ "name": "more", "secret": {} }"""));

        var spec = declared.AsTestPod("prod", "q-trial")["spec"]!;

        Assert.Equal(["fetch", "agent"], Names(spec["initContainers"]));
        Assert.Equal(["redis"], Names(spec["containers"]));
        Assert.Contains("more", Names(spec["containers"]![0]!["volumeMounts"]));
        Assert.NotEqual(Declared("4Gi").Additions, declared.Additions);

        static string[] Names(JsonNode? list) => [.. DeclaredPod.Items(list).Select(item => $"{item["name"]}")];
    }

    [Fact]
    public void AsTestPod_AgentWithHooks_KeepsOnlyTheHookThatTheServerNeedsToStart()
    {
        var declared = Declared("4Gi", """
            "initContainers": [ { "name": "agent", "command": [ "redisinfra-agent.dll" ],
              "lifecycle": { "postStart": {}, "preStop": {} } } ],
            """);

        var agent = declared.AsTestPod("prod", "q-trial")["spec"]!["initContainers"]![0]!;

        Assert.Equal("""{"postStart":{}}""", agent["lifecycle"]!.ToJsonString());
    }

    [Fact]
    public void Total_OfSidecars_CountsTheDeclaredOnes()
    {
        var declared = Declared("1Mi", """
            "initContainers": [
              { "name": "tunnel", "restartPolicy": "Always", "resources": { "limits": { "memory": "2Mi" } } } ],
            """);

        Assert.Equal(3 << 20, PodResources.Total(declared.TypedSpec, declared.TypedSpec, "limits", "memory"));
        Assert.Equal(1 << 20, PodResources.Total(declared.TypedSpec, Declared("1Mi").TypedSpec, "limits", "memory"));
    }

    [Theory]
    [InlineData(999, 999, null)]
    [InlineData(1000, 1000, null)]
    [InlineData(1000, 999, RiskKind.Outage)]
    public void OtherUser_OnPvcs_NeedsAnotherGroup(int user, int group, RiskKind? expected)
    {
        var pod = Pod("1Gi", Context(999, 999));
        pod["status"] = Json("""{ "conditions": [{ "type": "Ready", "status": "True" }] }""");

        var risk = PodCapacityRules.OtherUser(new("", 0), Declared("1Gi", Context(user, group)), [pod.As<V1Pod>()]);

        Assert.Equal(expected, risk?.Kind);

        static string Context(int user, int group) =>
            $$""" "securityContext": { "runAsUser": {{user}}, "fsGroup": {{group}} }, """;
    }

    private static DeclaredPod Declared(string memory, string more = "") =>
        new(Json("""{ "app.kubernetes.io/instance": "q" }"""), Json("{}"), Pod(memory, more)["spec"]!.AsObject());

    private static JsonObject Pod(string memory, string more = "") => Json($$"""
        { "spec": { {{more}}
          "volumes": [ { "name": "config", "configMap": {} }, { "name": "data", "persistentVolumeClaim": {} } ],
          "containers": [ { "name": "redis", "volumeMounts": [ { "name": "config" }, { "name": "data" } ],
            "resources": { "requests": { "memory": "{{memory}}", "cpu": "250m" },
              "limits": { "memory": "{{memory}}" } } } ] } }
        """);

    private static JsonObject Json(string text) => JsonNode.Parse(text)!.AsObject();
}
