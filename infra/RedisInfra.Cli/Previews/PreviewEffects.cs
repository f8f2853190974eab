using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Cli.Previews.PlannedStep;

namespace RedisInfra.Cli.Previews;

/// <summary>Finds the effects that a preview shows on data and pods.</summary>
internal static partial class PreviewEffects
{
    private const string StatefulSet = "kubernetes:apps/v1:StatefulSet", Deployment = "kubernetes:apps/v1:Deployment";
    private const string ConfigMap = "kubernetes:core/v1:ConfigMap";
    private const string DataImportCheck = "redisinfra:index:DataImportCheck";

    /// <summary>Finds the effects of a preview.</summary>
    public static IReadOnlyList<PreviewEffect> In(PreviewDocument preview)
    {
        var reported = ReportedIn(preview).Distinct().ToList();
        var orders = reported.Where(effect => effect.Kind == EffectKind.Restart)
            .ToLookup(effect => effect.Deployment, effect => effect.Text);
        PreviewEffect[] restarts = [.. RestartsIn(preview.Steps, orders)];
        var all = reported.Where(effect => effect.Kind != EffectKind.Restart).Concat(restarts)
            .Concat(LateRestartsIn(orders, restarts)).Concat(Removals.EffectsIn(preview))
            .Concat(ReplacementsIn(preview.Steps)).Distinct();
        return
        [
            // Shards often have the same effect: it is listed once.
            .. all.GroupBy(effect => effect with { Text = Number().Replace(effect.Text, "") })
                .Select(alike => alike.Count() == 1 ? alike.First()
                    : alike.First() with { Text = $"{alike.First().Text} ({alike.Count() - 1} more like this)" })
                .OrderBy(effect => effect.Kind).ThenBy(effect => effect.Deployment, StringComparer.Ordinal),
        ];
    }

    [GeneratedRegex(@"\d+")]
    private static partial Regex Number();

    /// <summary>What the provider reports. A new deployment has no data that could move, but may get some.</summary>
    private static IEnumerable<PreviewEffect> ReportedIn(PreviewDocument preview) =>
        from message in preview.Messages
        let effect = Effect.In(message.Text)
        where effect is not null && (effect.Kind != EffectKind.Data
            || preview.StepOf(message.Urn) is not { Op: "create", Type: not DataImportCheck })
        select new PreviewEffect(effect.Kind, preview.DeploymentOf(message), effect.Text);

    /// <summary>Pods restart when the template of their workload changes.</summary>
    private static IEnumerable<PreviewEffect> RestartsIn(
        IEnumerable<PlannedStep> steps, ILookup<string, string> orders) =>
        from step in steps
        let changes = TemplateChanges(step)
        where changes.Count > 0
        group (step, changes) by step.Deployment into workloads
        let pods = workloads.DistinctBy(one => one.step.Urn).Sum(one => Count(Value(one.step.Old, "spec", "replicas")))
        // Annotations have the digests of what changed beside them.
        let reasons = workloads.SelectMany(one => one.changes).Where(name => !name.Contains('/')).Distinct().Take(4)
            .DefaultIfEmpty("annotations")
        select new PreviewEffect(
            EffectKind.Restart, workloads.Key,
            (pods == 0 ? "its pods restart" : $"{Amounts.Count(pods, "pod")} {(pods == 1 ? "restarts" : "restart")}")
            + $", because of {string.Join(", ", reasons)}"
            + string.Concat(orders[workloads.Key].Select(order => $"; {order}")));

    /// <summary>Restarts of an interrupted update, and of pods whose template somebody else has changed.</summary>
    private static IEnumerable<PreviewEffect> LateRestartsIn(
        ILookup<string, string> orders, PreviewEffect[] restarts) =>
        from deployment in orders
        where restarts.All(restart => restart.Deployment != deployment.Key)
        from order in deployment
        select new PreviewEffect(
            EffectKind.Restart, deployment.Key, $"pods restart that an earlier change hasn't reached; {order}");

    /// <summary>ConfigMaps don't count: ordinary changes replace a dashboard.</summary>
    private static IEnumerable<PreviewEffect> ReplacementsIn(IEnumerable<PlannedStep> steps) =>
        from step in steps
        where step is { Replaces: true, OnlyGrowsClaims: false, Type: not ConfigMap }
        select new PreviewEffect(
            EffectKind.Replace, step.Deployment,
            $"{step.Type.Split(':')[^1]} {step.Name} is deleted and created again"
            + (step.Reasons.Count == 0 ? "" : $", because of {string.Join(", ", step.Reasons)}"));

    /// <summary>The names of what changes in the pod template of an existing workload.</summary>
    private static List<string> TemplateChanges(PlannedStep step)
    {
        if (step is not { Old: not null, New: not null, Type: StatefulSet or Deployment })
            return [];
        List<string> names = [.. Changes(Value(step.Old, "spec", "template"), Value(step.New, "spec", "template"), "")];
        return names.Count == 0 && step.ChangedPaths.Any(path => path.StartsWith("spec.template"))
            ? ["a hidden value"] : names;
    }

    private static int Count(JsonNode? number) =>
        number is JsonValue value && value.TryGetValue(out double count) ? (int)count : 0;

    /// <summary>The names of the innermost properties that differ.</summary>
    private static IEnumerable<string> Changes(JsonNode? old, JsonNode? now, string name)
    {
        if (JsonNode.DeepEquals(old, now))
            return [];
        return (old, now) switch
        {
            (JsonObject volume, _) when volume["secret"] is not null && $"{volume["name"]}" == "config" =>
                ["configuration"],
            (JsonObject volume, _) when volume["secret"] is not null && $"{volume["name"]}" == PodLayout.Agent =>
                ["a new agent"],
            (JsonObject a, JsonObject b) => a.Select(one => one.Key).Union(b.Select(one => one.Key))
                .SelectMany(key => Changes(a[key], b[key], key == "name" && name.Length > 0 ? name : key)),
            (JsonArray a, JsonArray b) when a.Count == b.Count =>
                a.Zip(b).SelectMany(pair => Changes(pair.First, pair.Second, name)),
            _ => [name],
        };
    }
}
