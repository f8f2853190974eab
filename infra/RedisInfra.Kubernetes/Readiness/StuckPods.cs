using k8s.Models;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>
/// Finds pods that don't become ready with their old template. The update of their StatefulSet waits until all pods are
/// ready, so it would wait forever (Kubernetes, "Forced rollback"). Pure.
/// </summary>
public static class StuckPods
{
    /// <summary>The time that a pod gets to become ready if only its probe fails.</summary>
    private static readonly TimeSpan s_probeGrace = TimeSpan.FromSeconds(30);

    /// <summary>The StatefulSet that created the pod; null when none did.</summary>
    public static string? SetOf(V1Pod pod) =>
        pod.OwnerReferences()?.FirstOrDefault(owner => owner.Kind == "StatefulSet")?.Name;

    /// <summary>
    /// The reason to replace the pod, now that <paramref name="set"/> has another revision; null when it may still
    /// become ready. This says nothing about its data: see <see cref="Model.Rollout.PodDeletion"/>.
    /// </summary>
    /// <param name="waited">The time since the StatefulSet has had another revision.</param>
    public static NotReadyReason? WhyReplaced(
        V1Pod pod, V1StatefulSet set, IReadOnlyList<Corev1Event> events, TimeSpan waited)
    {
        if (!IsOutdated(pod, set))
            return null;

        // A failing probe alone doesn't count at first, because it also fails while a server loads its data.
        var reason = PodDiagnosis.Diagnose(pod, events).FirstOrDefault(reason => reason.Kind != ReasonKind.Probe);
        if (reason is null && waited > s_probeGrace)
            return new(ReasonKind.Probe, pod.Name(), "it runs, but isn't ready");
        return reason;
    }

    /// <summary>Whether the pod has another template than its StatefulSet, and isn't being replaced yet.</summary>
    public static bool IsOutdated(V1Pod pod, V1StatefulSet set) =>
        ReadinessRules.IsObserved(set) && !pod.IsTerminating() && !HasUpdateRevision(pod, set);

    internal static bool HasUpdateRevision(V1Pod pod, V1StatefulSet set) =>
        (pod.GetLabel("controller-revision-hash") ?? "") == (set.Status?.UpdateRevision ?? "");
}
