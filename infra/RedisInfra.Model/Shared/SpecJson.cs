using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace RedisInfra.Model.Shared;

/// <summary>
/// The JSON of input records. The components write it, and the provider and the command line read it. Pulumi stores
/// every number as a double, so a <see langword="long"/> is only exact up to 2^53.
/// </summary>
public static class SpecJson
{
    /// <summary>The name of the input that holds a resource's record.</summary>
    public const string InputName = "spec";

    /// <summary>The options of the serializer.</summary>
    public static JsonSerializerOptions Options { get; } = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { KeepOnlyData } },
    };

    /// <summary>Writes a record. Nulls and computed properties are left out.</summary>
    public static JsonElement Write<T>(T record) => JsonSerializer.SerializeToElement(record, Options);

    /// <summary>Reads a record, or a plain value.</summary>
    /// <exception cref="JsonException">A property is unknown, malformed, or required and missing.</exception>
    public static T Read<T>(JsonNode? json) => (T)Read(json, typeof(T));

    /// <inheritdoc cref="Read{T}"/>
    public static object Read(JsonNode? json, Type type) =>
        json.Deserialize(type, Options) ?? throw new JsonException("The value is missing.");

    private static void KeepOnlyData(JsonTypeInfo type)
    {
        if (type.Kind != JsonTypeInfoKind.Object)
            return;

        foreach (var property in type.Properties.ToList())
        {
            var isComputed = property.Set is null && property.AssociatedParameter is null;
            if (isComputed)
                type.Properties.Remove(property);

            // Pulumi doesn't tell null from absent.
            if (property.IsSetNullable)
                property.IsRequired = false;
        }
    }
}
