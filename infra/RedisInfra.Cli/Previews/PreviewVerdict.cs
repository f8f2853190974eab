using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Previews;

/// <summary>The first line of a pull request's comment: whether keys are lost, and what else needs a look.</summary>
internal static class PreviewVerdict
{
    private static readonly (EffectKind Kind, string Sentence)[] s_concerns =
    [
        (EffectKind.Lockout, "Applications may be locked out."),
        (EffectKind.Stop, "A deployment stops."),
        (EffectKind.Restart, "Pods restart."),
        (EffectKind.Replace, "Objects are deleted and created again."),
        (EffectKind.Drift, "Something was changed by hand."),
        (EffectKind.Health, "A deployment is already failing or at risk."),
    ];

    /// <summary>The verdict in Markdown.</summary>
    public static string Of(PreviewReport report) => report.IsRefused
        ? "**This change can't be deployed:**"
        : string.Join(' ', Concerns(report).Prepend($"**{Outcome(report)}**"));

    private static string Outcome(PreviewReport report)
    {
        if (Has(report, EffectKind.DataLoss))
            return "This change loses data.";
        if (Has(report, EffectKind.Unknown))
            return "This change couldn't be fully checked.";
        // RedisInfra doesn't know what the program's other resources do. One of them might be the Kubernetes cluster.
        if (report.Changes.Others is > 0 and var others)
            return $"RedisInfra loses no key, but doesn't check {Amounts.Count(others, "other change")}.";
        return report.Changes.IsEmpty ? "Nothing changes." : "No key is lost.";
    }

    private static IEnumerable<string> Concerns(PreviewReport report)
    {
        var removals = report.Effects.Where(effect => effect.RemovesServers).ToList();
        if (removals.Any(removal => removal.Kind == EffectKind.DataLoss))
            yield return "Servers are removed with their keys.";
        else if (removals.Count > 0)
            yield return "Servers are removed, and their keys stay on their volumes.";
        foreach (var concern in s_concerns.Where(concern => Has(report, concern.Kind)))
            yield return concern.Sentence;
        if (report.Warnings.Count > 0)
            yield return $"The preview has {Amounts.Count(report.Warnings.Count, "warning")}.";
    }

    private static bool Has(PreviewReport report, EffectKind kind) => report.Effects.Any(effect => effect.Kind == kind);
}
