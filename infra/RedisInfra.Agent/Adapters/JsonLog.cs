using System.Text.Encodings.Web;
using System.Text.Json;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Documents;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Adapters;

/// <summary>Writes one line of JSON for each decision, with its reason.</summary>
internal sealed class JsonLog : IDecisionLog
{
    private static readonly Stream s_output = Console.OpenStandardOutput();

    public void Write(string decision, string reason, IReadOnlyList<Diagnostic>? diagnostics = null)
    {
        using var line = new MemoryStream();
        using (var json = new Utf8JsonWriter(line, new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping }))
        {
            json.WriteStartObject();
            json.WriteString("time", TimeProvider.System.GetUtcNow().UtcDateTime);
            json.WriteString("decision", JsonNamingPolicy.KebabCaseLower.ConvertName(decision));
            json.WriteString("reason", reason);
            if (diagnostics is not null)
            {
                json.WritePropertyName("diagnostics");
                JsonSerializer.Serialize(json, diagnostics, Document.Options);
            }

            json.WriteEndObject();
        }

        line.WriteByte((byte)'\n');
        s_output.Write(line.ToArray());
    }
}
