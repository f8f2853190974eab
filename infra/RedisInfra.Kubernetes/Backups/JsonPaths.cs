using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes.Backups;

/// <summary>Finds the parts of a Job's spec that are changed before it is applied. Fields may be missing.</summary>
internal static class JsonPaths
{
    public static string Text(this JsonNode? node) =>
        node is JsonValue value && value.TryGetValue<string>(out var text) ? text : "";

    public static IEnumerable<JsonObject> Items(this JsonNode? node) => (node as JsonArray ?? []).OfType<JsonObject>();
}
