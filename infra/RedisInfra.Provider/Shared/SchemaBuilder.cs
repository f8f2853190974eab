using System.Text.Json.Nodes;

namespace RedisInfra.Provider.Shared;

/// <summary>The types of properties in the package's schema.</summary>
internal static class SchemaBuilder
{
    public static JsonObject Text(string description) => Simple("string", description);

    /// <summary>A text that the engine encrypts in states and hides in logs.</summary>
    public static JsonObject Secret(string description)
    {
        var schema = Text(description);
        schema["secret"] = true;
        return schema;
    }

    /// <summary>A map of texts that the engine encrypts and hides.</summary>
    public static JsonObject SecretMap(string description)
    {
        var schema = TextMap(description);
        schema["secret"] = true;
        return schema;
    }

    public static JsonObject Whole(string description) => Simple("integer", description);

    public static JsonObject Flag(string description) => Simple("boolean", description);

    public static JsonObject Any(string description) =>
        new() { ["$ref"] = "pulumi.json#/Any", ["description"] = description };

    public static JsonObject Texts(string description) => List(new JsonObject { ["type"] = "string" }, description);

    public static JsonObject List(ObjectSchema items, string description) => List(items.Reference, description);

    public static JsonObject TextMap(string description) => new()
    {
        ["type"] = "object",
        ["additionalProperties"] = new JsonObject { ["type"] = "string" },
        ["description"] = description,
    };

    private static JsonObject List(JsonObject items, string description) =>
        new() { ["type"] = "array", ["items"] = items, ["description"] = description };

    private static JsonObject Simple(string type, string description) =>
        new() { ["type"] = type, ["description"] = description };
}
