using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>
/// Finds pods that don't become ready with their old template. The update of their StatefulSet waits until all pods are
/// ready, so it would wait forever (Kubernetes, "Forced rollback"). Pure.
/// </summary>
public static class StuckPods
{
    /// <summary>The time that a pod gets to become ready if only its probe fails.</summary>
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(30);

    /// <summary>The StatefulSet that created the pod; null when none did.</summary>
    public static string? SetOf(JsonObject pod) => pod.At("metadata", "ownerReferences").Items()
        .FirstOrDefault(owner => owner["kind"].Text() == "StatefulSet")?["name"].Text();

    /// <summary>
    /// The reason to replace the pod, now that <paramref name="set"/> has another revision; null when it may still
    /// become ready. This says nothing about its data: see <see cref="Model.Rollout.PodDeletion"/>.
    /// </summary>
    /// <param name="pod">The pod.</param>
    /// <param name="set">Its StatefulSet.</param>
    /// <param name="events">The namespace's events.</param>
    /// <param name="waited">The time since the StatefulSet has another revision.</param>
    public static NotReadyReason? WhyReplaced(
        JsonObject pod, JsonObject set, IReadOnlyList<JsonObject> events, TimeSpan waited)
    {
        if (!IsOutdated(pod, set))
            return null;
        // A failing probe alone doesn't count at first: it also fails while a server loads its data.
        return PodDiagnosis.Diagnose(pod, events).FirstOrDefault(found => found.Kind != ReasonKind.Probe)
            ?? (waited > s_patience ? new(ReasonKind.Probe, pod.Name(), "it runs, but isn't ready") : null);
    }

    /// <summary>Whether the pod has another template than its StatefulSet.</summary>
    public static bool IsOutdated(JsonObject pod, JsonObject set) =>
        ReadinessRules.IsObserved(set) && pod.At("metadata", "deletionTimestamp") is null
        && pod.At("metadata", "labels", "controller-revision-hash").Text()
            != set.At("status", "updateRevision").Text();
}
