using System.Text.Json.Nodes;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using LabelSet = System.Collections.Generic.IReadOnlyDictionary<string, string>;

namespace RedisInfra.Model.Rollout;

/// <summary>
/// Finds objects of others that Kubernetes would connect with a deployment's pods. A Helm release with the name of the
/// deployment is enough for that: its Service would send clients to our empty servers, and ours to its servers.
/// </summary>
/// <param name="Selectors">The selector of each kind of pod that the deployment has.</param>
/// <param name="AddedLabels">The labels that the user adds to all these pods.</param>
public sealed record LabelConflicts(IReadOnlyList<LabelSet> Selectors, LabelSet AddedLabels)
{
    private const string ManagedBy = "app.kubernetes.io/managed-by";
    private const string Manager = "redisinfra";

    /// <summary>The reasons to refuse the deployment; none if no object conflicts with it.</summary>
    /// <param name="subject">The deployment in messages.</param>
    /// <param name="objects">Pods, workloads and Services of its namespace, including its own, each with its kind.
    /// </param>
    public IEnumerable<Diagnostic> Find(string subject, IReadOnlyList<JsonObject> objects)
    {
        var foreign = objects.Where(item => !IsOurs(item)).ToList();
        var lookalikes = foreign.Where(HasLabelsOfOurPods).ToList();
        if (lookalikes.Count > 0)
        {
            yield return KubernetesErrors.LabelConflict.At(
                subject, $"RedisInfra didn't create {Names(lookalikes)}, whose pods have the deployment's labels.",
                cause: "Clients would reach both installations.",
                remedy: "Nothing was changed. Give a new deployment another name or namespace. If the deployment "
                    + "already runs, give the other installation another name.");
        }

        // What already selects a running deployment is no reason to refuse a change of that deployment.
        var deployed = objects.Where(IsOurs).Select(PodLabels).OfType<LabelSet>().Where(IsSelectedByUs).ToList();
        var selecting = foreign.Except(lookalikes)
            .Where(item => WouldSelectOurPods(item) && !deployed.Any(labels => Selects(item, labels))).ToList();
        if (selecting.Count > 0)
        {
            yield return KubernetesErrors.LabelConflict.At(
                subject, $"The selector of {Names(selecting)} would match the deployment's pods.",
                cause: "Clients of the other installation could reach empty servers.",
                remedy: "Nothing was changed. Give the deployment another name, or other pod.labels. If a Service is "
                    + $"meant to lead to this deployment, add {ManagedBy}={Manager} to its selector.");
        }
    }

    private bool HasLabelsOfOurPods(JsonObject item) => PodLabels(item) is { } labels && IsSelectedByUs(labels);

    private bool IsSelectedByUs(LabelSet labels) => Selectors.Any(selector => HasAll(labels, selector));

    private bool WouldSelectOurPods(JsonObject item)
    {
        var isIntended = Kind(item) == "Service" && Map(item["spec"]?["selector"]).ContainsKey(ManagedBy);
        return !isIntended && Selectors.Any(selector => Selects(item, LabelsOfOurPod(selector)));
    }

    private Dictionary<string, string> LabelsOfOurPod(LabelSet selector)
    {
        var labels = new Dictionary<string, string>(AddedLabels) { [ManagedBy] = Manager };
        foreach (var (key, value) in selector)
            labels[key] = value;
        return labels;
    }

    private static bool Selects(JsonObject item, LabelSet labels)
    {
        // A Service without a selector selects no pod.
        if (item["spec"]?["selector"] is not JsonObject { Count: > 0 } selector)
            return false;
        if (Kind(item) == "Service")
            return HasAll(labels, Map(selector));

        var expressions = selector["matchExpressions"] as JsonArray ?? [];
        return HasAll(labels, Map(selector["matchLabels"]))
            && expressions.All(expression => Satisfies(labels, expression!));
    }

    private static bool Satisfies(LabelSet labels, JsonNode expression)
    {
        var exists = labels.TryGetValue($"{expression["key"]}", out var value);
        var isListed = (expression["values"] as JsonArray ?? []).Any(listed => $"{listed}" == value);
        return $"{expression["operator"]}" switch
        {
            "In" => isListed,
            "NotIn" => !isListed,
            "Exists" => exists,
            _ => !exists,
        };
    }

    /// <summary>The labels of a pod, or those that a workload gives its pods; null for a Service.</summary>
    private static LabelSet? PodLabels(JsonObject item) => Kind(item) switch
    {
        "Service" => null,
        "Pod" => Map(item["metadata"]?["labels"]),
        _ => Map(item["spec"]?["template"]?["metadata"]?["labels"]),
    };

    private static bool IsOurs(JsonObject item) => (string?)item["metadata"]?["labels"]?[ManagedBy] == Manager;

    private static bool HasAll(LabelSet labels, LabelSet wanted) =>
        wanted.All(label => labels.GetValueOrDefault(label.Key) == label.Value);

    private static Dictionary<string, string> Map(JsonNode? labels) =>
        (labels as JsonObject ?? []).ToDictionary(label => label.Key, label => $"{label.Value}");

    private static string Kind(JsonObject item) => $"{item["kind"]}";

    private static string Names(IEnumerable<JsonObject> objects) =>
        Amounts.List(objects.Select(item => $"{Kind(item)} {item["metadata"]?["name"]}"));
}
