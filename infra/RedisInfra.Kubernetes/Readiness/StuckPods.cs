using k8s.Models;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Finds the pods that still have an earlier template than their StatefulSet. Pure.</summary>
public static class StuckPods
{
    /// <summary>The label of a pod with the name of its ControllerRevision.</summary>
    public const string RevisionLabel = "controller-revision-hash";

    /// <summary>The StatefulSet that created the pod; null when none did.</summary>
    public static string? SetOf(V1Pod pod) =>
        pod.OwnerReferences()?.FirstOrDefault(owner => owner.Kind == "StatefulSet")?.Name;

    /// <summary>Whether the pod has another revision than its StatefulSet, and isn't being replaced yet.</summary>
    public static bool HasOtherRevision(V1Pod pod, V1StatefulSet set) =>
        ReadinessRules.IsObserved(set) && !pod.IsTerminating() && !HasUpdateRevision(pod, set);

    /// <summary>The name of the ControllerRevision from which the pod was created; "" for none.</summary>
    public static string RevisionOf(V1Pod pod) => pod.GetLabel(RevisionLabel) ?? "";

    /// <summary>The name of the ControllerRevision of the StatefulSet's next pods; "" for none.</summary>
    public static string RevisionOf(V1StatefulSet set) => set.Status?.UpdateRevision ?? "";

    internal static bool HasUpdateRevision(V1Pod pod, V1StatefulSet set) => RevisionOf(pod) == RevisionOf(set);
}
