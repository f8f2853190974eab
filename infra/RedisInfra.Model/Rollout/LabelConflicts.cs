using RedisInfra.Model.Errors;
using RedisInfra.Model.Pods;
using RedisInfra.Redis.Diagnostics;
using LabelSet = System.Collections.Generic.IReadOnlyDictionary<string, string>;

namespace RedisInfra.Model.Rollout;

/// <summary>
/// Finds foreign objects that Kubernetes would connect with a deployment's pods. A Helm release with the name of the
/// deployment is enough for that: the release's Service would send clients to the deployment's empty servers, and the
/// deployment's Service would send clients to the release's servers.
/// </summary>
/// <param name="Selectors">The selector of each kind of pod that the deployment has.</param>
/// <param name="AddedLabels">The labels that the user adds to all these pods.</param>
public sealed record LabelConflicts(IReadOnlyList<LabelSet> Selectors, LabelSet AddedLabels)
{
    /// <summary>The reasons to refuse the deployment; none if no object conflicts with it.</summary>
    /// <param name="subject">The deployment in messages.</param>
    /// <param name="objects">The pods, workloads, Services and policies of its namespace, including its own.</param>
    public IEnumerable<Diagnostic> Find(string subject, IReadOnlyList<LabelledObject> objects)
    {
        var foreign = objects.Where(item => !IsOurs(item)).ToList();
        var lookalikes = foreign.Where(HasLabelsOfOurPods).ToList();
        if (lookalikes.Count > 0)
        {
            yield return KubernetesErrors.ForeignObject.At(
                subject, $"RedisInfra didn't create {Names(lookalikes)}, whose pods have the deployment's labels.",
                cause: "Clients would reach both installations.",
                remedy: "Nothing was changed. Give a new deployment another name or namespace. If the deployment "
                    + "already runs, give the other installation another name.");
        }

        // What already selects a running deployment is no reason to refuse a change of that deployment.
        var deployed = objects.Where(IsOurs).Select(item => item.PodLabels).OfType<LabelSet>()
            .Where(IsSelectedByUs).ToList();
        var selecting = foreign.Except(lookalikes)
            .Where(item => WouldSelectOurPods(item) && !deployed.Any(item.Selects)).ToList();
        if (selecting.Where(item => !item.IsPolicy).ToList() is [_, ..] others)
        {
            yield return KubernetesErrors.ForeignObject.At(
                subject, $"The selector of {Names(others)} would match the deployment's pods.",
                cause: "Clients of the other installation could reach empty servers.",
                remedy: "Nothing was changed. Give the deployment another name, or other pod.labels. If a Service is "
                    + $"meant to lead to this deployment, add {CommonLabels.OwnSelector} to its selector.");
        }

        if (selecting.Where(item => item.IsPolicy && IsMeantForOthers(item, foreign)).ToList() is [_, ..] policies)
        {
            yield return KubernetesErrors.ForeignObject.At(
                subject,
                $"The selector of {Names(policies)} matches other pods, and would match the deployment's, too.",
                cause: "A NetworkPolicy could open the deployment's ports, and a pod with two PodDisruptionBudgets "
                    + "can't be evicted.",
                remedy: "Nothing was changed. Give the deployment another name or namespace, or make the selector "
                    + "more specific.");
        }
    }

    /// <summary>
    /// Whether a policy only matches because other pods have similar labels. A policy is deliberate if it selects no
    /// other pods, or selects a whole namespace, a list of instances, or a label that the user has added.
    /// </summary>
    private bool IsMeantForOthers(LabelledObject policy, List<LabelledObject> foreign)
    {
        var selectsOthers = foreign.Select(item => item.PodLabels).OfType<LabelSet>().Any(policy.Selects);
        var keys = policy.Selector.Where(term => term is { Operator: "In", Values.Count: 1 }).Select(term => term.Key);
        if (!selectsOthers || keys.Any(AddedLabels.ContainsKey))
            return false;

        // One NetworkPolicy for every Redis of a namespace makes sense, but one PodDisruptionBudget doesn't.
        return policy.Kind == "NetworkPolicy" ? keys.Contains(CommonLabels.Instance) : keys.Any();
    }

    private bool HasLabelsOfOurPods(LabelledObject item) => item.PodLabels is { } labels && IsSelectedByUs(labels);

    private bool IsSelectedByUs(LabelSet labels) => Selectors.Any(selector => HasAll(labels, selector));

    private bool WouldSelectOurPods(LabelledObject item)
    {
        var isIntended = item.Kind == "Service"
            && item.Selector.Any(requirement => requirement.Key == CommonLabels.ManagedBy);
        return !isIntended && Selectors.Any(selector => item.Selects(LabelsOfOurPod(selector)));
    }

    private Dictionary<string, string> LabelsOfOurPod(LabelSet selector)
    {
        var labels = new Dictionary<string, string>(AddedLabels) { [CommonLabels.ManagedBy] = CommonLabels.Manager };
        foreach (var (key, value) in selector)
            labels[key] = value;
        return labels;
    }

    private static bool IsOurs(LabelledObject item) =>
        item.Labels.GetValueOrDefault(CommonLabels.ManagedBy) == CommonLabels.Manager;

    private static bool HasAll(LabelSet labels, LabelSet wanted) =>
        wanted.All(label => labels.GetValueOrDefault(label.Key) == label.Value);

    private static string Names(IEnumerable<LabelledObject> objects) =>
        Amounts.List(objects.Select(item => $"{item.Kind} {item.Name}"));
}

/// <summary>A pod, a workload, a Service or a policy, as far as it matters to <see cref="LabelConflicts"/>.</summary>
public sealed record LabelledObject(string Kind, string Name, IReadOnlyDictionary<string, string> Labels)
{
    /// <summary>The labels of a pod, or the labels that a workload gives its pods; null for others.</summary>
    public IReadOnlyDictionary<string, string>? PodLabels { get; init; }

    /// <summary>What the object requires of the pods that it selects; empty if it selects no pod.</summary>
    public IReadOnlyList<LabelRequirement> Selector { get; init; } = [];

    public bool IsPolicy => Kind is "NetworkPolicy" or "PodDisruptionBudget";

    public bool Selects(IReadOnlyDictionary<string, string> podLabels) =>
        Selector.Count > 0 && Selector.All(requirement => requirement.IsMetBy(podLabels));
}
