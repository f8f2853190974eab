using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace RedisInfra.Components;

/// <summary>Writes readable JSON: characters of PromQL and text aren't escaped.</summary>
internal static class MonitoringJson
{
    private static readonly JsonSerializerOptions s_compact = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static string Compact(JsonObject value) => value.ToJsonString(s_compact);

    public static JsonObject Texts(IEnumerable<KeyValuePair<string, string>> values) =>
        new(values.OrderBy(value => value.Key, StringComparer.Ordinal)
            .Select(value => KeyValuePair.Create(value.Key, (JsonNode?)value.Value)));
}
