using System.Text.Json.Nodes;

namespace RedisInfra.Cli.Previews;

/// <summary>A message of a preview.</summary>
/// <param name="Urn">The resource that it is about; "" for none.</param>
/// <param name="Text">Its first line, as the program or the provider wrote it.</param>
internal sealed record PreviewMessage(string Urn, string Text)
{
    /// <summary>Its other lines.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];

    /// <summary>Reads an entry of "diagnostics". Pulumi writes the severity before the text: "warning: ".</summary>
    public static PreviewMessage Read(JsonNode json)
    {
        var severity = (string?)json["severity"] ?? "";
        var lines = ((string?)json["message"] ?? "").Trim().Split('\n');
        var text = lines[0];
        var prefix = $"{severity}: ";
        return new(
            (string?)json["urn"] ?? "",
            text.StartsWith(prefix, StringComparison.Ordinal) ? text[prefix.Length..] : text)
        {
            Details = lines[1..],
        };
    }
}
