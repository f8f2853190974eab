using System.Text.Json;
using System.Text.Json.Serialization;

namespace RedisInfra.Contract.Backups.Format;

/// <summary>The JSON of settings, manifests and tests.</summary>
public static class BackupJson
{
    private static readonly JsonSerializerOptions s_options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    private static readonly JsonSerializerOptions s_indented = new(s_options) { WriteIndented = true };

    /// <summary>Writes indented JSON, for people to read.</summary>
    public static string Write<T>(T value) => JsonSerializer.Serialize(value, s_indented) + "\n";

    /// <summary>Writes JSON on one line.</summary>
    public static string Line<T>(T value) => JsonSerializer.Serialize(value, s_options);

    /// <summary>Parses JSON; null if the text isn't valid JSON for this type, or lacks a required field.</summary>
    public static T? Read<T>(string text) where T : class
    {
        try
        {
            return JsonSerializer.Deserialize<T>(text, s_options);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
