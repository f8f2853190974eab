using System.Text.Json.Nodes;

namespace RedisInfra.Cli.Previews;

/// <summary>A preview that has failed or has no changes, in the words of the Pulumi CLI.</summary>
/// <param name="json">The document that <c>pulumi preview --json</c> prints.</param>
internal sealed class PreviewSummary(JsonNode json)
{
    private readonly JsonObject _changes = json["changeSummary"] as JsonObject ?? [];

    public bool HasChanges => _changes.Any(change => change.Key != "same");

    public string Unchanged => $"Resources:\n    {_changes["same"] ?? 0} unchanged\n";

    /// <summary>The messages, below the name of their resource.</summary>
    public string Messages => json["diagnostics"] is JsonArray { Count: > 0 } all
        ? "Diagnostics:\n" + string.Concat(all.GroupBy(message => (string?)message!["urn"] ?? "").Select(Block)) : "";

    private static string Block(IGrouping<string, JsonNode?> messages) =>
        (messages.Key == "" ? "" : $"  {PlannedStep.TypeIn(messages.Key)} ({PlannedStep.NameIn(messages.Key)}):\n")
        + string.Concat(
            messages.SelectMany(message => $"{message!["message"]}".TrimEnd().Split('\n'))
                .Select(line => $"    {line}\n"))
        + "\n";
}
