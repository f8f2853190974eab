using System.Text.Json.Nodes;
using RedisInfra.Model.Cost;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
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

    public PreviewDocument Document { get; } = PreviewDocument.Read(json);

    public bool HasChanges => _changes.Any(change => change.Key != Same);

    private IEnumerable<PreviewMessage> News => Document.Messages.Where(HasNews);

    private string Steps
    {
        get
        {
            var steps = Document.Steps.Where(step => step.Op != Same);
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
            var counts = _changes.OrderBy(change => change.Key == Same)
                .Select(change => change.Key == Same ? $"{change.Value} unchanged" : $"{change.Value} to {change.Key}");
            return $"Resources: {string.Join(", ", counts.DefaultIfEmpty("none"))}\n\n";
        }
    }

    /// <summary>The steps that change something, their numbers, the messages, and last what matters most.</summary>
    /// <param name="review">The report. What it quotes of a message isn't shown twice.</param>
    public string Format(string review) =>
        Steps + Counts + Diagnostics(News.SelectMany(message => Unquoted(message, review))) + review;

    /// <summary>The report of a failed preview, and then its other messages, such as a compiler's output.</summary>
    /// <param name="isBrief">Whether to leave out what our resources would have done.</param>
    public string FormatFailure(string report, bool isBrief)
    {
        var others = News.Where(message => !message.IsError && !(isBrief && IsOwnPlan(message)));
        return $"{report}\n{Diagnostics(others.SelectMany(message => Unquoted(message, report)))}".Trim('\n');

        static bool IsOwnPlan(PreviewMessage message) =>
            !message.IsWarning && PlannedStep.IsOwn(PlannedStep.TypeIn(message.Urn));
    }

    /// <summary>What is left to say of a message. The details of a warning need its first line.</summary>
    private static PreviewMessage[] Unquoted(PreviewMessage message, string review)
    {
        if (Effect.In(message.Text) is not { } effect || !IsQuoted(effect.Text))
            return [message];
        if (message.Details.All(IsQuoted))
            return [];
        return [message.IsWarning ? message : message with { Text = "details of its effect:" }];

        bool IsQuoted(string line) => review.Contains(line, StringComparison.Ordinal);
    }

    /// <summary>The messages, below the name of their resource.</summary>
    private static string Diagnostics(IEnumerable<PreviewMessage> messages)
    {
        var byResource = messages.GroupBy(message => message.Urn);
        var blocks = string.Concat(Excerpt.MergeTexts(byResource.Select(Block), OtherBlocks));
        return blocks.Length == 0 ? "" : $"Diagnostics:\n{blocks}";

        static string OtherBlocks(int count) => $"  and the same for {Amounts.Count(count, "more resource")}\n\n";
    }

    private bool HasNews(PreviewMessage message)
    {
        var isInCostTable = message.Text.StartsWith($"{FootprintChange.Title}: ", StringComparison.Ordinal);
        // The inputs of a new deployment are never known, and it has no data that they could affect.
        var isUnknownBecauseNew = Effect.In(message.Text)?.Text == EngineLog.Unknown
            && Document.StepOf(message.Urn) is { Op: "create" };
        return !isInCostTable && !message.IsPlainWarning && !isUnknownBecauseNew;
    }

    /// <summary>A replacement has several steps, but only one line.</summary>
    private static string LineFor(IEnumerable<PlannedStep> stepsOfResource)
    {
        var step = stepsOfResource.FirstOrDefault(step => step.Op == "replace") ?? stepsOfResource.First();
        var retained = step is { Op: "delete", IsRetained: true } ? "[retain]" : "";
        var diff = step.ChangedInputs.Count == 0 ? "" : $" [diff: {string.Join(", ", step.ChangedInputs)}]";
        return $"    {PlannedStep.SignOf(step.Op)} {step.Type} {step.Name} {step.Op}{retained}{diff}\n";
    }

    private static string Block(IGrouping<string, PreviewMessage> messages)
    {
        var urn = messages.Key;
        var heading = urn == "" ? "" : $"  {PlannedStep.TypeIn(urn)} ({PlannedStep.NameIn(urn)}):\n";
        var lines = messages.SelectMany(message => message.Labelled.Split('\n'));
        return heading + string.Concat(lines.Select(line => $"    {line}\n")) + "\n";
    }
}
