using System.Text.RegularExpressions;
using RedisInfra.Model.Cost;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;

namespace RedisInfra.Cli.Previews;

/// <summary>
/// What a reviewer needs to know of a preview: refusals, effects, warnings and cost. The terminal and the comment on a
/// pull request show the same parts in the same order.
/// </summary>
internal sealed partial record PreviewReport
{
    private const int MaxEffectsInText = 15;
    private const string NoEffects = "Effects: no data moves, and no pod restarts.\n";

    /// <summary>The reasons why the update can't run, each beginning with "error: ".</summary>
    public IReadOnlyList<string> Refusals { get; init; } = [];

    /// <summary>The effects. If there are refusals, the preview may have stopped before it found all of them.</summary>
    public IReadOnlyList<PreviewEffect> Effects { get; init; } = [];

    /// <summary>The warnings that are no effects, each beginning with "warning: ".</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    public CostReport Costs { get; init; } = new([]);

    /// <summary>The lines that name the contexts and the namespaces.</summary>
    public string Target { get; init; } = "";

    public bool IsRefused => Refusals.Count > 0;

    /// <param name="width">The width of the terminal.</param>
    public string ToText(int width = int.MaxValue) => Paragraphs(
        string.Join('\n', Refusals), EffectsOr(EffectList), string.Join('\n', Warnings), Costs.ToText(width), Target);

    public string ToMarkdown() => Paragraphs(
        Bullets("**This change can't be deployed:**", Refusals), EffectsOr(EffectTable), Bullets("Warnings:", Warnings),
        Costs.ToMarkdown(), MarkdownText.Escape(Target));

    private string EffectsOr(Func<string> format)
    {
        if (Effects.Count > 0)
            return format();
        return IsRefused ? "" : NoEffects;
    }

    private string EffectList()
    {
        var lines = Effects.Take(MaxEffectsInText).Select(effect => $"{effect}").ToList();
        if (Effects.Count > lines.Count)
            lines.Add($"and {Effects.Count - lines.Count} more");
        return string.Join("\n    ", lines.Prepend("Effects:"));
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

    private static string Bullets(string heading, IReadOnlyList<string> messages)
    {
        var bullets = messages.Select(message => $"- {MarkdownText.Escape(Publishable(message))}").Distinct();
        return messages.Count == 0 ? "" : $"{heading}\n\n{string.Join('\n', bullets)}";
    }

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
