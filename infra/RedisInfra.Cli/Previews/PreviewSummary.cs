using System.Text.Json.Nodes;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Previews;

/// <summary>
/// Formats a preview like the Pulumi CLI does. The CLI itself could only show the preview by running it again.
/// Steps and messages that are repeated for many shards are shown once.
/// </summary>
/// <param name="json">The document that <c>pulumi preview --json</c> prints.</param>
internal sealed class PreviewSummary(JsonNode json)
{
    private const string Same = "same";
    private readonly JsonObject _changes = json["changeSummary"] as JsonObject ?? [];

    public bool HasChanges => _changes.Any(change => change.Key != Same);

    /// <summary>The steps that change something, the messages, and the number of resources by operation.</summary>
    public string Text => Steps + Messages + Counts;

    /// <summary>The messages, below the name of their resource.</summary>
    public string Messages
    {
        get
        {
            if (json["diagnostics"] is not JsonArray { Count: > 0 } messages)
                return "";
            var byResource = messages.GroupBy(message => (string?)message!["urn"] ?? "");
            return "Diagnostics:\n" + string.Concat(Excerpt.MergeTexts(byResource.Select(Block), OtherBlocks));

            static string OtherBlocks(int count) => $"  and the same for {Amounts.Count(count, "more resource")}\n\n";
        }
    }

    private string Steps
    {
        get
        {
            var steps = PreviewDocument.Read(json).Steps.Where(step => step.Op != Same);
            var byResource = steps.GroupBy(step => step.Urn).Select(LineFor);
            var lines = string.Concat(Excerpt.MergeTexts(byResource, OtherLines));
            return lines.Length == 0 ? "" : $"Changes:\n{lines}\n";

            static string OtherLines(int count) => $"      and {count} more like this; --diff shows all\n";
        }
    }

    private string Counts
    {
        get
        {
            var lines = _changes.Where(change => change.Key != Same)
                .Select(change => $"    {SignFor(change.Key)} {change.Value} to {change.Key}\n");
            var unchanged = _changes[Same] is { } count ? $"    {count} unchanged\n" : "";
            return $"Resources:\n{string.Concat(lines)}{unchanged}";
        }
    }

    /// <summary>A replacement has several steps, but only one line.</summary>
    private static string LineFor(IEnumerable<PlannedStep> stepsOfResource)
    {
        var step = stepsOfResource.FirstOrDefault(step => step.Op == "replace") ?? stepsOfResource.First();
        var retained = step is { Op: "delete", IsRetained: true } ? "[retain]" : "";
        var diff = step.ChangedInputs.Count == 0 ? "" : $" [diff: {string.Join(", ", step.ChangedInputs)}]";
        return $"    {SignFor(step.Op)} {step.Type} {step.Name} {step.Op}{retained}{diff}\n";
    }

    private static string SignFor(string operation) => operation switch
    {
        "create" => "+",
        "update" => "~",
        "delete" or "delete-replaced" => "-",
        "replace" => "+-",
        _ => "=",
    };

    private static string Block(IGrouping<string, JsonNode?> messages)
    {
        var urn = messages.Key;
        var heading = urn == "" ? "" : $"  {PlannedStep.TypeIn(urn)} ({PlannedStep.NameIn(urn)}):\n";
        var lines = messages.SelectMany(message => $"{message!["message"]}".TrimEnd().Split('\n'));
        return heading + string.Concat(lines.Select(line => $"    {line}\n")) + "\n";
    }
}
