namespace RedisInfra.Model.Rollout;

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
