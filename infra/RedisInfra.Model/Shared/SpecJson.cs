using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using RedisInfra.Contract.Documents;

namespace RedisInfra.Model.Shared;

/// <summary>
/// The JSON of input records. The components write it, and the provider and the command line read it. Pulumi stores
/// every number as a double, so a <see langword="long"/> is only exact up to 2^53.
/// </summary>
public static class SpecJson
{
    /// <summary>The name of the input that holds a resource's record.</summary>
    public const string InputName = "spec";

    /// <summary>The rules of documents, except that an unknown property is an error.</summary>
    public static JsonSerializerOptions Options { get; } =
        new(Document.Options) { UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow };

    /// <summary>Writes a record. Nulls and computed properties are left out.</summary>
    public static JsonElement Write<T>(T record) => JsonSerializer.SerializeToElement(record, Options);

    /// <summary>Reads a record, or a plain value.</summary>
    /// <exception cref="JsonException">A property is unknown, malformed, or required and missing.</exception>
    public static T Read<T>(JsonNode? json) => (T)Read(json, typeof(T));

    /// <inheritdoc cref="Read{T}"/>
    public static object Read(JsonNode? json, Type type) =>
        json.Deserialize(type, Options) ?? throw new JsonException("The value is missing.");
}
