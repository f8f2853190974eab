using k8s.Models;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Finds the pods that still have an earlier template than their StatefulSet. Pure.</summary>
public static class StuckPods
{
    /// <summary>The StatefulSet that created the pod; null when none did.</summary>
    public static string? SetOf(V1Pod pod) =>
        pod.OwnerReferences()?.FirstOrDefault(owner => owner.Kind == "StatefulSet")?.Name;

    /// <summary>Whether the pod has another template than its StatefulSet, and isn't being replaced yet.</summary>
    public static bool IsOutdated(V1Pod pod, V1StatefulSet set) =>
        ReadinessRules.IsObserved(set) && !pod.IsTerminating() && !HasUpdateRevision(pod, set);

    internal static bool HasUpdateRevision(V1Pod pod, V1StatefulSet set) =>
        (pod.GetLabel("controller-revision-hash") ?? "") == (set.Status?.UpdateRevision ?? "");
}
