using System.Text.Json.Serialization;

namespace RedisInfra.Contract.Storage;

/// <summary>The JSON of a folder's record, of the assignment that pods mount, and of trials of exports.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UseStringEnumConverter = true,
    RespectNullableAnnotations = true, RespectRequiredConstructorParameters = true,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(FolderRecord))]
[JsonSerializable(typeof(FolderAssignment))]
[JsonSerializable(typeof(ExportTrial))]
[JsonSerializable(typeof(ExportFindings))]
public sealed partial class FolderJson : JsonSerializerContext;
