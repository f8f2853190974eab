using System.Text.Json.Nodes;
using RedisInfra.Cli.Deployed;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Shared;

namespace RedisInfra.Cli.Tests.Deployed;

/// <summary>Builds a document like the one that <c>pulumi stack export</c> prints.</summary>
internal sealed class StateDocument
{
    public const string SecretMarker = "4dabf18193072939515e22adb298388d";

    public static readonly IReadOnlyDictionary<string, string> Labels = new Dictionary<string, string> { ["a"] = "b" };

    private readonly JsonArray _resources = [];

    public StateDocument() =>
        Json = new JsonObject { ["deployment"] = new JsonObject { ["resources"] = _resources } };

    public JsonNode Json { get; }

    public IReadOnlyList<DeployedComponent> Deployments => DeployedComponent.AllIn(StateResource.AllIn(Json));

    public static JsonObject Parse(string json) => JsonNode.Parse(json)!.AsObject();

    public static DeclaredObject StatefulSet(string name, int replicas = 1) =>
        new(Kinds.StatefulSet, name) { Replicas = replicas, Selector = Labels };

    /// <summary>Adds a resource, and returns its entry. Its URN is "urn::" and its name.</summary>
    public JsonObject Add(string type, string name, string parent = "", string inputs = "{}", string outputs = "{}")
    {
        var entry = new JsonObject
        {
            ["urn"] = $"urn::{name}",
            ["type"] = type,
            ["parent"] = $"urn::{parent}",
            ["inputs"] = Parse(inputs),
            ["outputs"] = Parse(outputs),
        };
        _resources.Add((JsonNode)entry);
        return entry;
    }

    /// <summary>Adds a standalone server in the namespace "default", and returns the entry of its Preflight.</summary>
    public JsonObject AddServer(string name, string? kubeconfig, params DeclaredObject[] objects)
    {
        Add("redisinfra:index:RedisStandalone", name);
        Add("kubernetes:apps/v1:StatefulSet", $"{name}-server", name);
        var preflight = Add(
            "redisinfra:index:Preflight", $"{name}-preflight", name,
            outputs: """{ "clusterIdentity": "the-identity" }""");
        preflight["inputs"] = new JsonObject
        {
            ["kubernetes"] = new JsonObject { ["namespace"] = "default", ["kubeconfig"] = kubeconfig },
            [Declaration.InputName] = Parse(SpecJson.Write(new Declaration([.. objects])).GetRawText()),
        };
        return preflight;
    }
}
