using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;

namespace RedisInfra.Provider.Shared;

/// <summary>An object as it is declared.</summary>
/// <param name="Text">The manifest as JSON; "" if the record is only the address of an object.</param>
internal sealed record KubeObjectRef(string ApiVersion, string Kind, string Namespace, string Name, string Text)
{
    /// <summary>The API version and the kind, in the form that the input <c>served</c> uses.</summary>
    public string ServedAs => $"{ApiVersion}/{Kind}";

    /// <summary>The name of the object in messages.</summary>
    public string DisplayName => $"{Kind} {Namespace}/{Name}";

    /// <summary>Whether both are the same object, whatever their content.</summary>
    public bool IsSame(KubeObjectRef other) =>
        (ServedAs, Namespace, Name) == (other.ServedAs, other.Namespace, other.Name);

    /// <summary>The object that a manifest with a name and a namespace declares.</summary>
    public static KubeObjectRef FromManifest(JsonObject manifest) => new(
        $"{manifest["apiVersion"]}", manifest.Kind(), manifest.Namespace()!, manifest.Name(), manifest.ToJsonString());

    /// <summary>A manifest for this address, with these labels and one more field, such as the spec.</summary>
    public JsonObject With(JsonNode labels, string field, JsonNode content) => new()
    {
        ["apiVersion"] = ApiVersion,
        ["kind"] = Kind,
        ["metadata"] = new JsonObject { ["name"] = Name, ["namespace"] = Namespace, ["labels"] = labels },
        [field] = content,
    };

    /// <summary>The object to apply: with the annotation that names its owner.</summary>
    public JsonObject WithOwner(string owner)
    {
        var value = JsonNode.Parse(Text)!.AsObject();
        var metadata = value["metadata"]!.AsObject();
        if (metadata["annotations"] is not JsonObject)
            metadata["annotations"] = new JsonObject();
        metadata["annotations"]![OwnerMark] = owner;
        return value;
    }

    /// <summary>The annotation with the resource that created an object.</summary>
    public const string OwnerMark = "redisinfra.io/owner";

    /// <summary>
    /// The resource that created an object of the cluster; null when the object has no such annotation.
    /// </summary>
    public static string? OwnerOf(JsonObject found) => (string?)found["metadata"]?["annotations"]?[OwnerMark];
}
