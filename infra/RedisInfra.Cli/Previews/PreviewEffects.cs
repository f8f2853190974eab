using System.Text.Json.Nodes;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Cli.Previews.PlannedStep;

namespace RedisInfra.Cli.Previews;

/// <summary>Finds the effects that a preview shows on data and pods.</summary>
internal static class PreviewEffects
{
    private const string StatefulSet = "kubernetes:apps/v1:StatefulSet";
    private const string Deployment = "kubernetes:apps/v1:Deployment";
    private const string ConfigMap = "kubernetes:core/v1:ConfigMap";
    private const string Secret = "kubernetes:core/v1:Secret";
    private const string DataImportCheck = $"{OwnTypePrefix}DataImportCheck";
    private const int MaxRestartReasons = 4;

    /// <param name="observed">Effects that were found before the preview.</param>
    public static IReadOnlyList<PreviewEffect> In(PreviewDocument preview, params IEnumerable<PreviewEffect> observed)
    {
        var reported = ReportedIn(preview).Distinct().ToList();
        // For a new template, the provider only reports the order of restarts. Their reasons are in the steps.
        var restartOrders = reported.Where(effect => effect.Kind == EffectKind.Restart)
            .ToLookup(effect => effect.Deployment, effect => effect.Text);
        var restarts = RestartsIn(preview.Steps, restartOrders).ToList();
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
        var merged = MergeSimilar(effects.Distinct());
        return [.. merged.OrderBy(effect => effect.Kind).ThenBy(effect => effect.Deployment, StringComparer.Ordinal)];
    }

    /// <summary>Shards often have effects that only differ in numbers. These are listed once.</summary>
    private static IEnumerable<PreviewEffect> MergeSimilar(IEnumerable<PreviewEffect> effects)
    {
        foreach (var similar in effects.GroupBy(effect => effect with { Text = Excerpt.WithoutNumbers(effect.Text) }))
        {
            var first = similar.First();
            var others = similar.Count() - 1;
            yield return others == 0 ? first : first with { Text = $"{first.Text} ({others} more like this)" };
        }
    }

    /// <summary>The effects that the provider reports in its messages.</summary>
    private static IEnumerable<PreviewEffect> ReportedIn(PreviewDocument preview)
    {
        foreach (var message in preview.Messages)
        {
            if (Effect.In(message.Text) is not { } effect)
                continue;

            // A new deployment has no data that could move, unless it imports some.
            var isNewAndEmpty = preview.StepOf(message.Urn) is { Op: "create", Type: not DataImportCheck };
            if (effect.Kind != EffectKind.Data || !isNewAndEmpty)
                yield return new PreviewEffect(effect.Kind, preview.DeploymentOf(message), TextOf(effect, message));
        }
    }

    /// <summary>An unknown effect may only refer to its reasons, which are in the next lines of its message.</summary>
    private static string TextOf(Effect effect, PreviewMessage message) =>
        effect.Kind == EffectKind.Unknown ? string.Join(' ', message.Details.Prepend(effect.Text)) : effect.Text;

    /// <summary>Pods restart when the template of their workload changes.</summary>
    private static IEnumerable<PreviewEffect> RestartsIn(IEnumerable<PlannedStep> steps, ILookup<string, string> orders)
    {
        var changedWorkloads = steps.Where(step => TemplateChanges(step).Count > 0 && !OnlyRevertsTemplate(step))
            .Where(step => !IsScaledToZero(step.OldInputs) && !IsScaledToZero(step.NewInputs));
        foreach (var workloads in changedWorkloads.GroupBy(step => step.Deployment))
        {
            var pods = workloads.DistinctBy(step => step.Urn).Sum(
                step => Count(Value(step.OldInputs, "spec", "replicas")));
            var restart = pods switch
            {
                0 => "its pods restart",
                1 => "1 pod restarts",
                _ => $"{Amounts.Count(pods, "pod")} restart",
            };

            // Names with a slash are mostly our annotations, which only have the digests of other changes.
            var reasons = workloads.SelectMany(TemplateChanges).Where(name => !name.Contains('/'))
                .Distinct().Take(MaxRestartReasons).DefaultIfEmpty("labels or annotations");
            var summary = $"{restart}, because of {string.Join(", ", reasons)}";
            if (pods > 1 && workloads.Any(step => IsRolledBack(step, steps)))
                summary = $"up to {summary}; this rollback skips the pods that the unfinished update hasn't reached";
            string[] parts = [summary, .. orders[workloads.Key]];
            yield return new PreviewEffect(EffectKind.Restart, workloads.Key, string.Join("; ", parts));
        }
    }

    /// <summary>
    /// Whether the declared template is the same as before, in a StatefulSet that doesn't restart its pods by itself.
    /// Only the pods that have received the edited template restart then, and the provider names them.
    /// </summary>
    private static bool OnlyRevertsTemplate(PlannedStep step)
    {
        var digest = DigestIn(step.NewInputs);
        return digest is not null && digest == DigestIn(step.OldInputs)
            && Text(step.OldInputs, "spec", "updateStrategy", "type") == "OnDelete";
    }

    /// <summary>Whether a StatefulSet returns to the template that its last finished Rollout had.</summary>
    private static bool IsRolledBack(PlannedStep set, IEnumerable<PlannedStep> steps)
    {
        var name = Text(set.NewInputs, "metadata", "name") ?? "";
        var rollouts = steps.Where(step => step.Parent == set.Parent && step.Type == $"{OwnTypePrefix}Rollout");
        return DigestIn(set.NewInputs) is { } digest
            && rollouts.Any(rollout => Text(rollout.OldInputs, "workloads", name) == digest);
    }

    private static string? DigestIn(JsonNode? set) => Text(set, "metadata", "annotations", TemplateAnnotation.Key);

    /// <summary>
    /// The effects of replaced resources. ConfigMaps don't count, because ordinary changes replace the ConfigMap of a
    /// dashboard.
    /// </summary>
    private static IEnumerable<PreviewEffect> ReplacementsIn(IEnumerable<PlannedStep> steps)
    {
        foreach (var step in steps.Where(step => step is { Replaces: true, OnlyGrowsPvcs: false, Type: not ConfigMap }))
        {
            // Pulumi replaces a Secret whenever its content changes, as in each rotation of a password.
            if (step.Type == Secret && step.Reasons is [_, ..] && step.Reasons.All(IsContent))
                continue;
            var kind = step.Type.Split(':')[^1];
            var reasons = step.Reasons.Count == 0 ? "" : $", because of {string.Join(", ", step.Reasons)}";
            yield return new PreviewEffect(
                EffectKind.Replace, step.Deployment, $"{kind} {step.Name} is deleted and created again{reasons}");
        }

        static bool IsContent(string path) => path.Split('.', '[')[0] is "data" or "stringData";
    }

    /// <summary>The names of what changes in the pod template of an existing workload.</summary>
    private static List<string> TemplateChanges(PlannedStep step)
    {
        if (step is not { OldInputs: not null, NewInputs: not null, Type: StatefulSet or Deployment })
            return [];
        List<string> names = [.. Changes(
            Value(step.OldInputs, "spec", "template"), Value(step.NewInputs, "spec", "template"), "")];
        var isHidden = names.Count == 0 && step.ChangedPaths.Any(path => path.StartsWith("spec.template"));
        return isHidden ? ["a hidden value"] : names;
    }

    private static bool IsScaledToZero(JsonNode? workload) => $"{Value(workload, "spec", "replicas")}" == "0";

    private static int Count(JsonNode? number) =>
        number is JsonValue value && value.TryGetValue(out double count) ? (int)count : 0;

    /// <summary>The names of the innermost properties that differ.</summary>
    private static IEnumerable<string> Changes(JsonNode? old, JsonNode? declared, string name)
    {
        if (JsonNode.DeepEquals(old, declared))
            return [];
        if (IsSecretVolume(old, "config"))
            return ["configuration"];
        if (IsSecretVolume(old, PodLayout.Agent))
            return ["a new agent"];

        if (old is JsonObject oldMap && declared is JsonObject newMap)
        {
            var keys = oldMap.Select(entry => entry.Key).Union(newMap.Select(entry => entry.Key));
            // "name" alone wouldn't tell the user what changes, so the outer property is named instead.
            return keys.SelectMany(
                key => Changes(oldMap[key], newMap[key], key == "name" && name.Length > 0 ? name : key));
        }

        if (old is JsonArray oldList && declared is JsonArray newList && oldList.Count == newList.Count)
            return oldList.Zip(newList).SelectMany(pair => Changes(pair.First, pair.Second, name));
        return [name];
    }

    private static bool IsSecretVolume(JsonNode? node, string name) =>
        node is JsonObject volume && volume["secret"] is not null && $"{volume["name"]}" == name;
}
