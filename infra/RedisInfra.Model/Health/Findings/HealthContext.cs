using System.Collections.Immutable;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;

namespace RedisInfra.Model.Health.Findings;

/// <summary>
/// What each health rule is given: the declaration, the observation, and the faults that explain other symptoms.
/// </summary>
public sealed record HealthContext(Declaration Declaration, Observation Observation)
{
    public PodRoster Roster { get; } = new(Declaration, Observation.Pods);

    /// <summary>The findings about the declared pods that are missing, don't work, or couldn't be checked.</summary>
    public ImmutableArray<Finding> PodFaults { get; init; } = [];

    /// <summary>The findings about the other pods, if their peers can't connect to them.</summary>
    public ImmutableArray<Finding> NetworkFaults { get; init; } = [];

    public IEnumerable<Finding> Faults => PodFaults.Concat(NetworkFaults);

    /// <summary>The declared pods without a fault. Most rules only judge these, so that a cause stands alone.</summary>
    public IReadOnlyList<ObservedPod> WorkingPods => [.. Roster.Declared.Where(pod => !IsFaulty(pod.Name))];

    /// <summary>The names of the pods that have a fault.</summary>
    public IEnumerable<string> FaultyPods => Faults.SelectMany(fault => fault.Subjects);

    public bool IsFaulty(string pod) => FaultyPods.Contains(pod);

    /// <summary>Whether a pod is faulty because it couldn't be checked, so that it may still serve.</summary>
    public bool IsUnchecked(string pod) =>
        Faults.Any(fault => fault.Level == HealthLevel.Unknown && fault.Subjects.Contains(pod));
}
