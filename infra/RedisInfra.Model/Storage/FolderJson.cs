using System.Text.Json.Serialization;

namespace RedisInfra.Model.Storage;

/// <summary>The JSON of a folder's record, and of the assignment that pods mount.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UseStringEnumConverter = true,
    RespectNullableAnnotations = true, RespectRequiredConstructorParameters = true,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(FolderRecord))]
[JsonSerializable(typeof(FolderAssignment))]
public sealed partial class FolderJson : JsonSerializerContext;
