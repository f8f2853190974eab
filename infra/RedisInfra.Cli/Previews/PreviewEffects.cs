using System.Text.RegularExpressions;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Cli.Previews.PlannedStep;

namespace RedisInfra.Cli.Previews;

/// <summary>Finds the effects that a preview shows on data and pods.</summary>
internal static partial class PreviewEffects
{
    private const string ConfigMap = "kubernetes:core/v1:ConfigMap";
    private const string Secret = "kubernetes:core/v1:Secret";
    private const string DataImportCheck = $"{OwnTypePrefix}DataImportCheck";
    private const string ServerPod = "server pod";
    private const int MaxRestartReasons = 4;

    /// <param name="observed">Effects that were found before the preview.</param>
    public static IReadOnlyList<PreviewEffect> In(PreviewDocument preview, params IEnumerable<PreviewEffect> observed)
    {
        var reported = ReportedIn(preview).Distinct().ToList();
        // The provider doesn't see a transform that makes the servers restart after all.
        var restarting = WorkloadRestart.In(preview).Where(pods => pods.IsOfServers).Select(pods => pods.Deployment);
        reported.RemoveAll(effect => effect.Kind == EffectKind.Resize && restarting.Contains(effect.Deployment));
        // For a new template, the provider only reports the order of restarts. Their reasons are in the steps.
        var restartOrders = reported.Where(effect => effect.Kind == EffectKind.Restart)
            .ToLookup(effect => effect.Deployment, effect => effect.Text);
        var restarts = RestartsIn(preview, restartOrders).ToList();
        var explained = restarts.Select(restart => restart.Deployment).ToHashSet();
        var removals = Removals.EffectsIn(preview).ToList();
        PreviewEffect[] effects =
        [
            .. reported.Where(effect => effect.Kind != EffectKind.Restart || !explained.Contains(effect.Deployment)),
            .. observed,
            .. restarts,
            .. removals,
            .. FinalBackupEffects.In(preview, removals),
            .. ReplacementsIn(preview.Steps),
        ];
        var merged = preview.IsUnfolded ? effects.Distinct() : MergeSimilar(effects.Distinct());
        return [.. merged.OrderBy(effect => effect.Kind).ThenBy(effect => effect.Deployment, StringComparer.Ordinal)];
    }

    /// <summary>The effect that a message reports; null for none.</summary>
    public static PreviewEffect? Of(PreviewMessage message, PreviewDocument preview)
    {
        if (Effect.In(message.Text) is not { } effect)
            return null;

        // A new deployment has no data that could move, unless it imports some.
        var isNewAndEmpty = preview.StepOf(message.Urn) is { Op: "create", Type: not DataImportCheck };
        if (effect.Kind == EffectKind.Data && isNewAndEmpty && !message.IsWarning)
            return null;

        // The tables of a plan have a row for each shard, so they are left to --diff. No line of a warning is.
        var isFolded = effect.Kind == EffectKind.Data && !message.IsWarning && !preview.IsUnfolded;
        var details = isFolded ? message.Details.Where(line => !IsOfTable(line)) : message.Details;
        return new(effect.Kind, preview.DeploymentOf(message), string.Join('\n', details.Prepend(effect.Text)));

        static bool IsOfTable(string line) => line.StartsWith(' ') || line.EndsWith(':');
    }

    /// <summary>
    /// Shards often have effects that only differ in numbers, and all checks of a deployment fail for the same reason
    /// if Kubernetes is unreachable. These are listed once.
    /// </summary>
    private static IEnumerable<PreviewEffect> MergeSimilar(IEnumerable<PreviewEffect> effects)
    {
        foreach (var similar in effects.GroupBy(effect => effect with { Text = FormOf(effect.Text) }))
        {
            var first = similar.First();
            var others = similar.Count() - 1;
            yield return others == 0 ? first : first with { Text = $"{first.Text} ({others} more like this)" };
        }

        static string FormOf(string text) => Excerpt.WithoutNumbers(SubjectOfCheck().Replace(text, ""));
    }

    /// <summary>The effects that the provider reports in its messages.</summary>
    private static IEnumerable<PreviewEffect> ReportedIn(PreviewDocument preview) =>
        preview.Messages.Select(message => Of(message, preview)).OfType<PreviewEffect>();

    private static IEnumerable<PreviewEffect> RestartsIn(PreviewDocument preview, ILookup<string, string> orders)
    {
        // An exporter serves no client, and it restarts whenever a server is added or removed.
        var restarts = WorkloadRestart.In(preview).Where(restart => restart.Role != "exporter");
        foreach (var workloads in restarts.GroupBy(restart => restart.Deployment))
        {
            // Names with a slash are mostly our annotations, which only have the digests of other changes.
            var reasons = workloads.SelectMany(workload => workload.Reasons).Where(name => !name.Contains('/'))
                .Distinct().Take(MaxRestartReasons).DefaultIfEmpty("annotations");
            var summary = $"{CountRestarts(workloads)}, because of {string.Join(", ", reasons)}";
            string[] parts = [summary, .. orders[workloads.Key]];
            yield return new PreviewEffect(EffectKind.Restart, workloads.Key, string.Join("; ", parts));
        }
    }

    /// <summary>"2 proxy pods restart", or "5 pods restart (3 server pods, 2 proxy pods)".</summary>
    private static string CountRestarts(IEnumerable<WorkloadRestart> workloads)
    {
        var counts = workloads.AggregateBy(NounOf, seed: 0, (sum, workload) => sum + workload.Count).ToList();
        var pods = counts.Sum(count => count.Value);
        var pod = counts is [{ Key: not ServerPod } only] ? only.Key : "pod";
        var byRole = Amounts.List(counts.Select(count => Amounts.Count(count.Value, count.Key)));
        return pods switch
        {
            0 => $"its {pod}s restart",
            1 => $"1 {pod} restarts",
            _ when counts.Count == 1 => $"{Amounts.Count(pods, pod)} restart",
            _ => $"{Amounts.Count(pods, pod)} restart ({byRole})",
        };

        static string NounOf(WorkloadRestart workload) => workload.Role switch
        {
            "proxy" => "proxy pod",
            "sentinel" => "Sentinel pod",
            _ => ServerPod,
        };
    }

    private static IEnumerable<PreviewEffect> ReplacementsIn(IEnumerable<PlannedStep> steps)
    {
        foreach (var step in steps.Where(step => step is { Replaces: true, OnlyGrowsPvcs: false }))
        {
            // Pulumi replaces these whenever their content changes, as in each rotation of a password.
            if (step.Type is Secret or ConfigMap && step.Reasons is [_, ..] && step.Reasons.All(IsContent))
                continue;
            var reasons = step.Reasons.Count == 0 ? "" : $", because of {string.Join(", ", step.Reasons)}";
            yield return new PreviewEffect(
                EffectKind.Replace, step.Deployment, $"{step.Kind} {step.Name} is deleted and created again{reasons}");
        }

        static bool IsContent(string path) => path.Split('.', '[')[0] is "data" or "stringData";
    }

    /// <summary>What precedes the reason in a message of <see cref="Provider.Shared.EngineLog"/>.</summary>
    [GeneratedRegex(@"\ARI\d{4} \S+: RedisInfra couldn't check [^:]+: ")]
    private static partial Regex SubjectOfCheck();
}
