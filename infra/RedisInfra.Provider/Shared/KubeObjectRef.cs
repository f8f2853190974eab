using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;

namespace RedisInfra.Provider.Shared;

/// <summary>The address of a Kubernetes object.</summary>
internal sealed record KubeObjectRef(string ApiVersion, string Kind, string Namespace, string Name)
{
    /// <summary>The API version and the kind, in the form that the input <c>served</c> uses.</summary>
    public string ServedAs => $"{ApiVersion}/{Kind}";

    /// <summary>The name of the object in messages.</summary>
    public string DisplayName => $"{Kind} {Namespace}/{Name}";

    /// <summary>The object that a manifest with a name and a namespace declares.</summary>
    public static KubeObjectRef FromManifest(JsonObject manifest) => new(
        $"{manifest["apiVersion"]}", manifest.Kind(), manifest.Namespace()!, manifest.Name());

    /// <summary>A manifest for this address, with these labels and one more field, such as the spec.</summary>
    public JsonObject With(JsonNode labels, string field, JsonNode content) => new()
    {
        ["apiVersion"] = ApiVersion,
        ["kind"] = Kind,
        ["metadata"] = new JsonObject { ["name"] = Name, ["namespace"] = Namespace, ["labels"] = labels },
        [field] = content,
    };

    /// <summary>A copy of a manifest, with the annotation that names its owner.</summary>
    public static JsonObject WithOwner(JsonObject manifest, string owner)
    {
        var copy = manifest.DeepClone().AsObject();
        var annotations = copy["metadata"]!["annotations"] ??= new JsonObject();
        annotations[OwnerMark] = owner;
        return copy;
    }

    /// <summary>The annotation with the resource that created an object.</summary>
    public const string OwnerMark = "redisinfra.io/owner";

    /// <summary>
    /// The resource that created an object of the cluster; null when the object has no such annotation.
    /// </summary>
    public static string? OwnerOf(JsonObject found) => (string?)found["metadata"]?["annotations"]?[OwnerMark];
}
