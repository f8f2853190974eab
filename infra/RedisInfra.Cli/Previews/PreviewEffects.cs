using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using RedisInfra.Model.Changes;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Rollout;
using static RedisInfra.Cli.Previews.PlannedStep;

namespace RedisInfra.Cli.Previews;

/// <summary>Finds the effects that a preview shows on data and pods.</summary>
internal static partial class PreviewEffects
{
    private const string StatefulSet = "kubernetes:apps/v1:StatefulSet", Deployment = "kubernetes:apps/v1:Deployment";

    /// <summary>Warnings about keys that clients no longer find.</summary>
    private static readonly string[] s_lost = ["RI3462"];

    /// <summary>Warnings about users and settings that were changed by hand.</summary>
    private static readonly string[] s_byHand = ["RI4644", "RI4645"];

    /// <summary>Warnings about servers, or the identity of a cluster, that couldn't be checked.</summary>
    private static readonly string[] s_unchecked = ["RI4690", "RI4011"];

    /// <summary>Finds the effects of a preview.</summary>
    public static IReadOnlyList<PreviewEffect> In(PreviewDocument preview)
    {
        var orders = OrdersIn(preview);
        PreviewEffect[] restarts = [.. RestartsIn(preview.Steps, orders)];
        PreviewEffect[] late = [.. LateRestartsIn(orders, restarts)];
        var all = MessagesIn(preview).Concat(restarts).Concat(late).Concat(CheckedIn(preview.Steps))
            .Concat(Removals.EffectsIn(preview)).Concat(ReplacementsIn(preview.Steps)).Distinct();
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
    private static ILookup<string, string> OrdersIn(PreviewDocument preview) => (
        from message in preview.Messages
        where message.Text.StartsWith(RolloutPlan.OrderMark, StringComparison.Ordinal)
        select (Deployment: preview.DeploymentOf(message), Order: message.Text[RolloutPlan.OrderMark.Length..]))
        .Distinct().ToLookup(one => one.Deployment, one => one.Order);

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

    /// <summary>What the provider has found when it compared the servers' data with their new configuration.</summary>
    private static IEnumerable<PreviewEffect> CheckedIn(IEnumerable<PlannedStep> steps) =>
        from step in steps
        where step.Type == "redisinfra:index:DataCheck"
        from effect in Value(step.New, "effects") as JsonArray ?? []
        select new PreviewEffect(Enum.Parse<EffectKind>(Text(effect, "kind")!), step.Deployment, Text(effect, "text")!);

    /// <summary>What the provider reports about existing deployments, and warnings about lost keys.</summary>
    private static IEnumerable<PreviewEffect> MessagesIn(PreviewDocument preview)
    {
        foreach (var message in preview.Messages)
        {
            var (op, deployment) = (preview.StepOf(message.Urn)?.Op, preview.DeploymentOf(message));
            var reportsData = ReportsData(TypeIn(message.Urn));
            if (s_lost.Contains(message.Code))
                yield return new(EffectKind.DataLoss, deployment, Code().Replace(message.Text, ""));
            else if (s_unchecked.Contains(message.Code))
                yield return new(EffectKind.Unknown, deployment, message.Text);
            else if (s_byHand.Contains(message.Code) || (reportsData && message.IsWarning && op is null or "same"))
                yield return new(EffectKind.Drift, deployment, message.Text);
            else if (reportsData && op == "update")
                yield return new(EffectKind.Data, deployment, message.Text);
        }
    }

    private static IEnumerable<PreviewEffect> ReplacementsIn(IEnumerable<PlannedStep> steps) =>
        from step in steps
        where step is { Replaces: true, OnlyGrowsClaims: false, Type: not "kubernetes:core/v1:ConfigMap" }
        select new PreviewEffect(
            EffectKind.Replace, step.Deployment,
            $"{step.Type.Split(':')[^1]} {step.Name} is deleted and created again"
            + (step.Reasons.Count == 0 ? "" : $", because of {string.Join(", ", step.Reasons)}"));

    private static bool ReportsData(string type) => IsOwn(type)
        && (type.EndsWith("Topology") || type.EndsWith("Drain") || type.EndsWith("VolumeExpansion"));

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
            (JsonObject a, JsonObject b) => a.Select(one => one.Key).Union(b.Select(one => one.Key))
                .SelectMany(key => Changes(a[key], b[key], key == "name" && name.Length > 0 ? name : key)),
            (JsonArray a, JsonArray b) when a.Count == b.Count =>
                a.Zip(b).SelectMany(pair => Changes(pair.First, pair.Second, name)),
            _ => [name],
        };
    }
}
