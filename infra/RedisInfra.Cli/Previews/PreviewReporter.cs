using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Model.Cost;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Previews;

/// <summary>Makes the report of a preview. Refuses renames, and the effects that <c>--fail-on</c> names.</summary>
/// <param name="markdown">The file that always has the latest report; null for none.</param>
internal sealed class PreviewReporter(EffectKind[] failOn, FileInfo? markdown)
{
    private static readonly EffectKind[] s_refusable =
    [
        EffectKind.DataLoss, EffectKind.Replace, EffectKind.Restart, EffectKind.Drift, EffectKind.Stop,
        EffectKind.Unknown,
    ];

    private static readonly Option<EffectKind[]> s_failOn = new("--fail-on")
    {
        Description = "Exit with code 2, before anything is changed, if the preview shows one of these effects: "
            + $"{FormatRefusable()}. Separate several with commas. Drift includes findings about health.",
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

    private static readonly Option<FileInfo?> s_markdown = new("--markdown")
    {
        Description = "Also write the preview to this file, beginning with a verdict, for a pull request.",
    };

    private PreviewReport _latest = new();

    /// <summary>Whether the command line has one of the options.</summary>
    public bool IsAsked => failOn.Length > 0 || markdown is not null;

    /// <summary>Adds the options to a command that has a preview.</summary>
    public static void AddOptionsTo(Command command)
    {
        command.Add(s_failOn);
        command.Add(s_markdown);
    }

    public static PreviewReporter From(ParseResult parsed) =>
        new(parsed.GetValue(s_failOn) ?? [], parsed.GetValue(s_markdown));

    /// <param name="known">The target, and the refusals and effects that don't come from the preview.</param>
    public PreviewReport Review(PreviewDocument preview, PreviewReport known)
    {
        var effects = PreviewEffects.In(preview, known.Effects).ToLookup(IsUnwanted);
        var refusals = Removals.RenamesIn(preview).ToList();
        // A deployment with another parent looks like a rename, and moves all its objects.
        if (refusals.Count == 0)
            refusals.AddRange(MovedObjects.In(preview));
        refusals.AddRange(Removals.UnpreparedReplacementsIn(preview));
        if (effects[true].Any())
        {
            var text = $"The preview shows these effects:\n    {string.Join("\n    ", effects[true])}\n";
            refusals.Add(CommandLineErrors.UnwantedEffect.At("--fail-on", text));
        }

        var errors = EngineErrors.In(preview.Messages).ToList();
        var warnings = preview.Messages.Where(message => message.IsPlainWarning).Select(message => message.Labelled);
        return Save(known with
        {
            Refusals = [.. errors, .. known.Refusals, .. refusals.Select(refusal => $"error: {refusal}")],
            Effects = [.. effects[false]],
            Warnings = [.. Excerpt.MergeTexts(warnings.Distinct(), count => $"\n  and {count} more like this")],
            Notes = [.. preview.Messages.Where(message => IsNote(message, preview))],
            // A failed preview hasn't reached all deployments, so its totals would be wrong.
            Costs = errors.Count > 0 ? new([]) : PreviewCosts.In(preview),
            Changes = errors.Count > 0 ? PreviewChanges.None : new(preview),
        });
    }

    /// <summary>Adds a failure before or after the preview to the report.</summary>
    public void AddFailure(string message) =>
        Save(_latest with { Refusals = [.. _latest.Refusals, .. ErrorText.Split(message)] });

    /// <summary>Whether no other part of the report has the message.</summary>
    private static bool IsNote(PreviewMessage message, PreviewDocument preview)
    {
        if (message.IsError || message.IsWarning || PreviewEffects.Of(message, preview) is not null)
            return false;

        var isCost = message.Text.StartsWith($"{FootprintChange.Title}: ", StringComparison.Ordinal);
        // The inputs of a new deployment are never known, and it has no data that they could affect.
        var isUnknownBecauseNew = Effect.In(message.Text)?.Text == EngineLog.Unknown;
        return !isCost && !isUnknownBecauseNew;
    }

    /// <summary>A nightly check for drift must also fail for a deployment that isn't healthy.</summary>
    private bool IsUnwanted(PreviewEffect effect) =>
        failOn.Contains(effect.Kind == EffectKind.Health ? EffectKind.Drift : effect.Kind);

    private PreviewReport Save(PreviewReport report)
    {
        if (markdown is not null)
            File.WriteAllText(markdown.FullName, report.ToMarkdown());
        return _latest = report;
    }

    private static string FormatRefusable() => string.Join(", ", s_refusable.Select(Effect.WordOf));
}
