using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes;

/// <summary>Creates JSON merge patches.</summary>
public static class MergePatch
{
    /// <summary>Sets some annotations of an object, and keeps the others. A null value removes an annotation.</summary>
    public static JsonObject Annotations(JsonObject annotations) =>
        new() { ["metadata"] = new JsonObject { ["annotations"] = annotations } };
}
