using System.Text.Json.Serialization;

namespace RedisInfra.Model.Takeover;

/// <summary>The JSON of what the provider stores.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UseStringEnumConverter = true,
    IgnoreReadOnlyProperties = true, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(TakeoverRecord))]
public sealed partial class TakeoverJson : JsonSerializerContext;
