using System.Text.Encodings.Web;
using System.Text.Json;

namespace RedisInfra.Cli.Options;

/// <summary>How commands write JSON.</summary>
internal static class JsonText
{
    public static JsonSerializerOptions Options { get; } = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };
}
