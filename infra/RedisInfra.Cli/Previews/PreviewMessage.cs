using System.Text.Json.Nodes;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Cli.Previews;

/// <summary>A message of a preview. The messages of an update have the same form.</summary>
/// <param name="Urn">The resource that it is about; "" for none.</param>
/// <param name="Text">Its first line, as the program or the provider wrote it.</param>
internal sealed record PreviewMessage(string Urn, string Text)
{
    /// <summary>Its other lines.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];

    /// <summary>"error", "warning", "info", "debug", or "info#err" for the standard error of a program.</summary>
    public string Severity { get; init; } = "info";

    public bool IsError => Severity == "error";

    public bool IsWarning => Severity == "warning";

    /// <summary>Whether the message is a warning that reports no effect.</summary>
    public bool IsPlainWarning => IsWarning && Effect.In(Text) is null;

    /// <summary>False for a message of the program or the engine.</summary>
    public bool IsAboutResource => PlannedStep.TypeIn(Urn) is not ("" or PlannedStep.StackType);

    /// <summary>All lines, without the marker of an effect.</summary>
    public IEnumerable<string> Lines => Details.Prepend(Effect.In(Text)?.Text ?? Text);

    /// <summary>The whole message for people, who can tell a warning by its label.</summary>
    public string Labelled => (IsWarning ? "warning: " : "") + string.Join('\n', Lines);

    /// <summary>The whole message as indented lines, with the name of its resource.</summary>
    public string Indented
    {
        get
        {
            var place = IsAboutResource ? $"{PlannedStep.NameIn(Urn)}: " : "";
            return $"    {(this with { Text = place + Text }).Labelled.Replace("\n", "\n      ")}";
        }
    }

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
            Severity = severity,
        };
    }
}
