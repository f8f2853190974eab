using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Rollout;

namespace RedisInfra.Provider.Tests.Rollout;

public sealed class RestartTests
{
    private const string OldAgent = "cache-agent-old", OldRuntime = "runtime:10";

    [Theory]
    [InlineData(OldAgent, OldRuntime, false)]
    [InlineData("cache-agent-new", OldRuntime, true)]
    [InlineData(OldAgent, "runtime:11", true)]
    public void NeedsTestPod_AgentOrItsImageNeverRanHere_IsTrue(string agent, string runtime, bool expected) =>
        Assert.Equal(expected, RestartTo(agent, runtime, Pod(OldAgent, OldRuntime, isReady: true)).NeedsTestPod);

    [Fact]
    public void NeedsTestPod_NewAgentHasOnlyCrashedSoFar_IsTrue()
    {
        var crashed = Pod("cache-agent-new", OldRuntime, isReady: false);

        var restart = RestartTo("cache-agent-new", OldRuntime, crashed, Pod(OldAgent, OldRuntime, isReady: true));

        Assert.True(restart.NeedsTestPod);
    }

    private static Restart RestartTo(string agent, string runtime, params JsonObject[] pods)
    {
        var declared = new DeclaredPod(new JsonObject(), new JsonObject(), Spec(agent, runtime));
        var servers = new DataCheckSpec("redis:8.8", MemoryLimit: 0) { HasReplicas = true };
        var change = new DeclaredChange(servers, new("prod", null, null, null, true), declared);
        return new(change, null, [.. pods.Select(KubeModels.As<V1Pod>)]);
    }

    private static JsonObject Pod(string agent, string runtime, bool isReady) => new()
    {
        ["spec"] = Spec(agent, runtime),
        ["status"] = JsonNode.Parse($$"""{ "conditions": [{ "type": "Ready", "status": "{{isReady}}" }] }"""),
    };

    private static JsonObject Spec(string agent, string runtime) => JsonNode.Parse($$"""
        { "containers": [{ "name": "redis", "image": "redis:8.8" }],
          "initContainers": [{ "name": "agent", "image": "{{runtime}}", "command": ["redisinfra-agent.dll"] }],
          "volumes": [{ "name": "agent", "secret": { "secretName": "{{agent}}" } }] }
        """)!.AsObject();
}
