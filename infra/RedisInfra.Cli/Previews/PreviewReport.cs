using System.Text.RegularExpressions;
using RedisInfra.Cli.Common;
using RedisInfra.Model.Cost;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Previews;

/// <summary>
/// What a reviewer needs to know of a preview: refusals, effects, warnings, cost and changes. The terminal and the
/// comment on a pull request show these parts in the same order.
/// </summary>
internal sealed partial record PreviewReport
{
    private const string NoEffects = "Effects: no data moves, and no pod restarts.\n";

    /// <summary>The reasons why the update can't run, each beginning with "error: ".</summary>
    public IReadOnlyList<string> Refusals { get; init; } = [];

    /// <summary>The effects. If there are refusals, the preview may have stopped before it found all of them.</summary>
    public IReadOnlyList<PreviewEffect> Effects { get; init; } = [];

    /// <summary>The warnings that are no effects, each beginning with "warning: ".</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The other messages. They may come from any program, so only the terminal shows them.</summary>
    public IReadOnlyList<PreviewMessage> Notes { get; init; } = [];

    public CostReport Costs { get; init; } = new([]);

    public PreviewChanges Changes { get; init; } = PreviewChanges.None;

    /// <summary>The lines that name the contexts and the namespaces.</summary>
    public string Target { get; init; } = "";

    public bool IsRefused => Refusals.Count > 0;

    /// <summary>Our resources' plans don't matter after a refusal, but other notes do, such as a compiler's.</summary>
    public PreviewReport WithoutOwnNotes() =>
        this with { Notes = [.. Notes.Where(note => !PlannedStep.IsOwn(PlannedStep.TypeIn(note.Urn)))] };

    /// <summary>
    /// The report with its most important part first. If that part would scroll off the screen, the order is reversed,
    /// so that it is next to the question.
    /// </summary>
    /// <param name="width">The width of the terminal.</param>
    /// <param name="height">The number of rows that the report may fill.</param>
    public string ToText(int width = int.MaxValue, int height = int.MaxValue)
    {
        var text = Paragraphs([.. TextParts(width), Target]);
        var rows = text.Split('\n').Sum(line => WordWrap.Rows(line, width).Count());
        if (rows <= height)
            return text;

        var reversed = this with { Effects = [.. Effects.Reverse()] };
        return Paragraphs([.. reversed.TextParts(width).Reverse(), Target]);
    }

    public string ToMarkdown() => Paragraphs(
        PreviewVerdict.Of(this), Bullets(Refusals), EffectsOr(EffectTable), Warnings.Count > 0 ? "Warnings:" : "",
        Bullets(Warnings), Costs.ToMarkdown(), Changes.ToMarkdown(), MarkdownText.Escape(Target));

    private string[] TextParts(int width) =>
    [
        string.Join('\n', Refusals), EffectsOr(EffectList), string.Join('\n', Warnings), NoteList(),
        Costs.ToText(width), Changes.ToText(),
    ];

    private string EffectsOr(Func<string> format)
    {
        if (Effects.Count > 0)
            return format();
        return IsRefused ? "" : NoEffects;
    }

    private string EffectList() => $"Effects:\n    {string.Join("\n    ", Effects)}";

    private string NoteList()
    {
        var notes = Notes.Select(note => note.Indented).Distinct();
        var merged = Excerpt.MergeTexts(notes, count => $" ({count} more like this)");
        return Notes.Count == 0 ? "" : string.Join('\n', merged.Prepend("Notes:"));
    }

    private string EffectTable()
    {
        return string.Join('\n', ["| effect | deployment | what happens |", "|---|---|---|", .. Effects.Select(Row)]);

        static string Row(PreviewEffect effect)
        {
            var word = Effect.WordOf(effect.Kind);
            var kind = effect.Kind == EffectKind.DataLoss ? $"**{word}**" : word;
            return $"| {kind} | {effect.Deployment} | {MarkdownText.Escape(effect.Text)} |";
        }
    }

    private static string Bullets(IEnumerable<string> messages) =>
        string.Join('\n', messages.Select(message => $"- {MarkdownText.Escape(Publishable(message))}").Distinct());

    /// <summary>Messages of other programs may quote secrets, and a comment isn't masked as a job's log is.</summary>
    private static string Publishable(string message) =>
        OwnMessage().Match(message) is { Success: true } own && !message.Contains(CommandLineErrors.PulumiFailed.Code)
            ? own.Groups[1].Value
            : "See the log of the preview for a message that isn't repeated here, because it could contain a secret.";

    private static string Paragraphs(params string[] parts) =>
        string.Join("\n\n", parts.Select(part => part.Trim('\n')).Where(part => part != "")) + "\n";

    [GeneratedRegex(@"\A(?:error|warning): (RI\d{4} .*)", RegexOptions.Singleline)]
    private static partial Regex OwnMessage();
}
