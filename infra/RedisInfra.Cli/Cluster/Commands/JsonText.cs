using System.Text.Encodings.Web;
using System.Text.Json;

namespace RedisInfra.Cli.Cluster.Commands;

/// <summary>JSON as the cluster commands write it.</summary>
internal static class JsonText
{
    public static JsonSerializerOptions Options { get; } = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };
}
