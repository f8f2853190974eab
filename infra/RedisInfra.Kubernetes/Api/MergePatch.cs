using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes;

/// <summary>Creates JSON merge patches.</summary>
public static class MergePatch
{
    /// <summary>Sets some annotations of an object, and keeps the others. A null value removes an annotation.</summary>
    public static JsonObject Annotations(JsonObject annotations) =>
        new() { ["metadata"] = new JsonObject { ["annotations"] = annotations } };

    /// <summary>The merge patch that turns one object into another.</summary>
    public static JsonObject Between(JsonObject from, JsonObject to)
    {
        var patch = to.DeepClone().AsObject();
        foreach (var (key, value) in from)
        {
            if (value is JsonObject inner && to[key] is JsonObject wanted)
                patch[key] = Between(inner, wanted);
            else
                patch.TryAdd(key, null);
        }

        return patch;
    }
}
