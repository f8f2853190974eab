using System.CommandLine;
using System.Text;
using System.Text.Json.Nodes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Previews;

/// <summary>
/// Reviews previews: what happens to data and pods, and what they cost, as text and as Markdown for a pull request.
/// Refuses the effects that <c>--fail-on</c> names, and renames.
/// </summary>
/// <param name="width">The width of the terminal.</param>
internal sealed class PreviewReview(int width = int.MaxValue)
{
    private const int MaxLines = 15;
    private static readonly EffectKind[] s_refusable =
        [EffectKind.DataLoss, EffectKind.Replace, EffectKind.Restart, EffectKind.Drift, EffectKind.Stop];

    private readonly Option<EffectKind[]> _failOn = new("--fail-on")
    {
        Description = "Exit with code 2, before anything is changed, if the preview shows one of these effects: "
            + $"{FormatRefusable()}. Separate several with commas. Each also fails if servers can't be checked.",
        CustomParser = result =>
        {
            string[] words = [.. result.Tokens.SelectMany(token => token.Value.Split(','))];
            foreach (var unknown in words.Except(s_refusable.Select(Effect.WordOf)))
            {
                var invalid = CommandLineErrors.InvalidOption.At(
                    "--fail-on", $"\"{unknown}\" isn't an effect.", remedy: $"Use one of these: {FormatRefusable()}.");
                result.AddError(invalid.ToString());
            }

            return [.. s_refusable.Where(kind => words.Contains(Effect.WordOf(kind)))];
        },
    };

    private readonly Option<FileInfo?> _markdown = new("--markdown")
    {
        Description = "Also write the effects and the costs to this file, as Markdown for a pull request.",
    };

    /// <summary>Adds the options to a command that has a preview.</summary>
    public void AddTo(Command command)
    {
        command.Add(_failOn);
        command.Add(_markdown);
    }

    /// <summary>Whether the command line has one of the options.</summary>
    public bool IsAsked(ParseResult parsed) =>
        parsed.GetValue(_failOn) is { Length: > 0 } || parsed.GetValue(_markdown) is not null;

    /// <summary>
    /// The costs and the effects as text, and the reasons to refuse the command. If there are such reasons, the text
    /// only has the effects that they don't name.
    /// </summary>
    /// <param name="json">The document that <c>pulumi preview --json</c> prints.</param>
    /// <param name="target">The lines that name the contexts and the namespaces, for the Markdown.</param>
    /// <param name="observed">Effects that were found before the preview.</param>
    public (string Text, IReadOnlyList<Diagnostic> Refusals) Review(
        ParseResult parsed, JsonNode json, string target, params IEnumerable<PreviewEffect> observed)
    {
        var preview = PreviewDocument.Read(json);
        var effects = PreviewEffects.In(preview, observed);
        var costs = PreviewCosts.In(preview);
        if (parsed.GetValue(_markdown) is { } file)
        {
            var changes = json["changeSummary"] as JsonObject ?? [];
            File.WriteAllText(file.FullName, $"{target}\n\n{ToMarkdown(effects, changes)}{costs.ToMarkdown()}");
        }

        var failOn = parsed.GetValue(_failOn) ?? [];
        // What couldn't be checked may have any effect.
        bool IsRefused(EffectKind kind) => failOn.Contains(kind) || (kind == EffectKind.Unknown && failOn.Length > 0);
        var reasons = effects.Where(effect => IsRefused(effect.Kind)).Select(Line).ToArray();
        var refusals = Removals.RenamesIn(preview).ToList();
        if (reasons.Length > 0)
        {
            var text = $"The preview shows these effects:{Lines(reasons)}\n";
            refusals.Add(CommandLineErrors.UnwantedEffect.At("--fail-on", text));
        }

        if (refusals.Count == 0)
            return ($"{costs.ToText(width)}\n{ToText(effects)}".TrimStart('\n'), []);
        var others = effects.Where(effect => !IsRefused(effect.Kind)).ToList();
        return (others.Count == 0 ? "" : ToText(others, "Other effects"), refusals);
    }

    internal static string ToText(IReadOnlyList<PreviewEffect> effects, string heading = "Effects")
    {
        if (effects.Count == 0)
            return "Effects: no data moves, and no pod restarts.\n";
        var more = effects.Count > MaxLines ? $"\n    and {effects.Count - MaxLines} more" : "";
        return $"{heading}:{Lines(effects.Take(MaxLines).Select(Line))}{more}\n";
    }

    internal static string ToMarkdown(IReadOnlyList<PreviewEffect> effects, JsonObject changes)
    {
        var text = new StringBuilder();
        if (effects.Count == 0)
        {
            text.Append("No data moves, and no pod restarts.\n");
        }
        else
        {
            text.Append("| effect | deployment | what happens |\n|---|---|---|\n");
            foreach (var effect in effects)
            {
                var word = Effect.WordOf(effect.Kind);
                var kind = effect.Kind == EffectKind.DataLoss ? $"**{word}**" : word;
                var description = effect.Text.Replace("|", "\\|");
                text.Append($"| {kind} | {effect.Deployment} | {description} |\n");
            }
        }

        var counts = changes.Select(change => $"{change.Value} {change.Key}");
        return text.Append($"\nResources: {string.Join(", ", counts)}.\n").ToString();
    }

    private static string Lines(IEnumerable<string> lines) => string.Concat(lines.Select(line => $"\n    {line}"));

    private static string Line(PreviewEffect effect) =>
        $"{Effect.WordOf(effect.Kind)}: {effect.Deployment}: {effect.Text}";

    private static string FormatRefusable() => string.Join(", ", s_refusable.Select(Effect.WordOf));
}
