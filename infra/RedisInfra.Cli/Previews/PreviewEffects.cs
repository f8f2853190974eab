using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Cli.Previews;

/// <summary>Finds the effects that a preview shows on data and pods.</summary>
internal static partial class PreviewEffects
{
    /// <summary>Warnings of components without a copy of their keys outside of the pod.</summary>
    private static readonly string[] s_lostWithThePod = ["RI2051", "RI2251"];

    /// <summary>Warnings about keys that clients no longer find.</summary>
    private static readonly string[] s_lost = ["RI3462"];

    /// <summary>Warnings about users and settings that were changed by hand.</summary>
    private static readonly string[] s_byHand = ["RI4644", "RI4645"];

    /// <summary>Finds the effects of a preview.</summary>
    /// <param name="document">The document that <c>pulumi preview --json</c> prints.</param>
    public static IReadOnlyList<PreviewEffect> In(JsonNode document)
    {
        List<PlannedStep> steps = [.. Items(document["steps"]).Select(json => new PlannedStep(json))];
        var orders = OrdersIn(document, steps);
        PreviewEffect[] restarts = [.. RestartsIn(steps, orders)];
        restarts = [.. restarts, .. LateRestartsIn(orders, restarts)];
        var all = MessagesIn(document, steps, restarts).Concat(restarts).Concat(RemovalsIn(steps))
            .Concat(ReplacementsIn(steps)).Distinct();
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

    /// <summary>The code and the place before a message: RI2251 RedisStandalone "cache": .</summary>
    [GeneratedRegex(@"^RI\d{4} .*?: ")]
    private static partial Regex Code();

    /// <summary>The order in which pods restart, by deployment, as Rollout reports it.</summary>
    private static ILookup<string, string> OrdersIn(JsonNode document, List<PlannedStep> steps) => (
        from message in Items(document["diagnostics"])
        let text = ((string?)message["message"] ?? "").Trim()
        where text.StartsWith(RolloutPlan.OrderMark, StringComparison.Ordinal)
        let step = steps.FirstOrDefault(step => step.Urn == (string?)message["urn"])
        where step is not null
        select (step.Deployment, Order: text[RolloutPlan.OrderMark.Length..]))
        .Distinct().ToLookup(one => one.Deployment, one => one.Order);

    /// <summary>Pods restart when the template of their workload changes.</summary>
    private static IEnumerable<PreviewEffect> RestartsIn(
        List<PlannedStep> steps, ILookup<string, string> orders) =>
        from step in steps
        where step.Type is "kubernetes:apps/v1:StatefulSet" or "kubernetes:apps/v1:Deployment"
            && step is { Old: not null, New: not null }
        let changes = Changes(Value(step.Old, "spec", "template"), Value(step.New, "spec", "template"), "").ToList()
        where changes.Count > 0
        group (step, changes) by step.Deployment into workloads
        let pods = workloads.DistinctBy(one => one.step.Urn).Sum(one => Count(Value(one.step.Old, "spec", "replicas")))
        // Annotations have the digests of what changed beside them.
        let reasons = workloads.SelectMany(one => one.changes).Where(name => !name.Contains('/')).Distinct().Take(4)
            .Select(name => name == "configMap" ? "configuration" : name).DefaultIfEmpty("annotations")
        select new PreviewEffect(
            EffectKind.Restart, workloads.Key,
            (pods == 0 ? "its pods restart" : $"{Amounts.Count(pods, "pod")} {(pods == 1 ? "restarts" : "restart")}")
            + $", because of {string.Join(", ", reasons)}"
            + string.Concat(orders[workloads.Key].Select(order => $"; one after another: {order}")));

    /// <summary>Restarts of an interrupted update, and of pods whose template somebody else has changed.</summary>
    private static IEnumerable<PreviewEffect> LateRestartsIn(
        ILookup<string, string> orders, PreviewEffect[] restarts) =>
        from deployment in orders
        where restarts.All(restart => restart.Deployment != deployment.Key)
        from order in deployment
        select new PreviewEffect(
            EffectKind.Restart, deployment.Key,
            $"pods restart that an earlier change hasn't reached, one after another: {order}");

    /// <summary>What the provider reports about existing deployments, and warnings about lost keys.</summary>
    private static IEnumerable<PreviewEffect> MessagesIn(
        JsonNode document, List<PlannedStep> steps, PreviewEffect[] restarts)
    {
        foreach (var message in Items(document["diagnostics"]))
        {
            var urn = (string?)message["urn"] ?? "";
            var text = ((string?)message["message"] ?? "").Trim().Split('\n')[0];
            var step = steps.FirstOrDefault(step => step.Urn == urn);
            var deployment = step is null || IsComponent(step) ? PlannedStep.NameIn(urn) : step.Deployment;
            var code = text.Split(' ')[0];
            if (s_lost.Contains(code)
                || (s_lostWithThePod.Contains(code) && restarts.Any(restart => restart.Deployment == deployment)))
            {
                yield return new(EffectKind.DataLoss, deployment, Code().Replace(text, ""));
            }
            else if (step is { Op: "update" } && ReportsData(step.Type))
            {
                yield return new(EffectKind.Data, deployment, text);
            }
            else if (s_byHand.Contains(code) || ((string?)message["severity"] == "warning"
                && step is null or { Op: "same" or "refresh" } && ReportsData(PlannedStep.TypeIn(urn))))
            {
                yield return new(EffectKind.Drift, deployment, text);
            }
        }
    }

    /// <summary>The data of removed deployments.</summary>
    private static IEnumerable<PreviewEffect> RemovalsIn(IEnumerable<PlannedStep> steps) =>
        from step in steps
        where step.Op == "delete"
        group step by step.Deployment into removed
        let preflight = removed.FirstOrDefault(step => step.Type == "redisinfra:index:Preflight")
        where preflight is not null
        let storages = (Value(preflight.Old, "lasting") as JsonObject ?? []).Where(one => one.Key.EndsWith("Storage"))
        let isEphemeral = storages.Any(storage => (string?)storage.Value == "ephemeral")
        let isDeleted = removed.Any(step => (string?)Value(step.Old, "kubernetes", "claimPolicy") == "delete")
        select new PreviewEffect(
            isEphemeral || isDeleted ? EffectKind.DataLoss : EffectKind.Data, removed.Key,
            isDeleted ? "it is removed, and its claims are deleted"
            : isEphemeral ? "it is removed with all its keys, because its storage is ephemeral"
            : "it is removed; its volumes are kept");

    private static IEnumerable<PreviewEffect> ReplacementsIn(IEnumerable<PlannedStep> steps) =>
        from step in steps
        where step.Replaces && step.Type != "kubernetes:core/v1:ConfigMap"
        group step by step.Urn into replaced
        let step = replaced.First()
        let all = replaced.SelectMany(one => one.Reasons).Distinct().ToList()
        let reasons = string.Join(", ", all)
        // Its pods keep running: VolumeExpansion reports it.
        where all.Count == 0 || !all.All(reason => reason.StartsWith("spec.volumeClaimTemplates"))
        select new PreviewEffect(
            EffectKind.Replace, step.Deployment,
            $"{step.Type.Split(':')[^1]} {step.Name} is deleted and created again"
            + (reasons.Length == 0 ? "" : $", because of {reasons}"));

    private static bool ReportsData(string type) => type.StartsWith("redisinfra:index:", StringComparison.Ordinal)
        && (type.EndsWith("Topology") || type.EndsWith("Drain") || type.EndsWith("VolumeExpansion"));

    private static bool IsComponent(PlannedStep step) =>
        (bool?)(step.Json["newState"] ?? step.Json["oldState"])?["custom"] is false;

    private static IEnumerable<JsonNode> Items(JsonNode? list) => (list as JsonArray ?? []).OfType<JsonNode>();

    /// <summary>A value in nested maps. A map that is secret or unknown is a text, and has no values.</summary>
    private static JsonNode? Value(JsonNode? map, params string[] path) =>
        path.Aggregate(map, (node, key) => (node as JsonObject)?[key]);

    private static int Count(JsonNode? number) =>
        number is JsonValue value && value.TryGetValue(out double count) ? (int)count : 0;

    /// <summary>The names of the innermost properties that differ.</summary>
    private static IEnumerable<string> Changes(JsonNode? old, JsonNode? now, string name)
    {
        if (JsonNode.DeepEquals(old, now))
            return [];
        return (old, now) switch
        {
            (JsonObject a, JsonObject b) => a.Select(one => one.Key).Union(b.Select(one => one.Key))
                .SelectMany(key => Changes(a[key], b[key], key == "name" && name.Length > 0 ? name : key)),
            (JsonArray a, JsonArray b) when a.Count == b.Count =>
                a.Zip(b).SelectMany(pair => Changes(pair.First, pair.Second, name)),
            _ => [name],
        };
    }
}
