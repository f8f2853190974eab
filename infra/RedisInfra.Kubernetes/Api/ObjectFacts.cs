using System.Text;
using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes;

/// <summary>The metadata of objects that stay JSON (see <see cref="KubeModels"/>), and the data of Secrets.</summary>
public static class ObjectFacts
{
    /// <summary>A value in nested maps; null if a part of the path is missing, or isn't a map.</summary>
    public static JsonNode? At(this JsonNode? node, params string[] path) =>
        path.Aggregate(node, (parent, name) => (parent as JsonObject)?[name]);

    /// <summary>metadata.name, or "".</summary>
    public static string Name(this JsonObject json) => (string?)json["metadata"]?["name"] ?? "";

    /// <summary>metadata.namespace; null for cluster-wide objects and where it isn't set.</summary>
    public static string? Namespace(this JsonObject json) => (string?)json["metadata"]?["namespace"];

    /// <summary>apiVersion, or "".</summary>
    public static string ApiVersion(this JsonObject json) => (string?)json["apiVersion"] ?? "";

    /// <summary>kind, or "".</summary>
    public static string Kind(this JsonObject json) => (string?)json["kind"] ?? "";

    /// <summary>The decoded entries of a Secret.</summary>
    public static IEnumerable<KeyValuePair<string, string>> SecretTexts(this JsonObject secret) =>
        (secret["data"] as JsonObject ?? []).Select(entry => KeyValuePair.Create(
            entry.Key, Encoding.UTF8.GetString(Convert.FromBase64String((string?)entry.Value ?? ""))));

    /// <summary>One entry of a Secret, decoded; null if the Secret or the entry doesn't exist.</summary>
    public static string? SecretText(this JsonObject? secret, string key) =>
        secret?.SecretTexts().FirstOrDefault(entry => entry.Key == key).Value;

    /// <summary>The field <c>data</c> of a Secret with these strings.</summary>
    public static JsonObject SecretData(params IEnumerable<KeyValuePair<string, string>> entries)
    {
        var data = new JsonObject();
        foreach (var (key, text) in entries)
            data[key] = Convert.ToBase64String(Encoding.UTF8.GetBytes(text));
        return data;
    }

    /// <summary>metadata.uid, or "".</summary>
    public static string Uid(this JsonObject json) => (string?)json["metadata"]?["uid"] ?? "";

    /// <summary>metadata.resourceVersion, or "".</summary>
    public static string ResourceVersion(this JsonObject json) =>
        (string?)json["metadata"]?["resourceVersion"] ?? "";
}
