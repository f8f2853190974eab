using System.Globalization;
using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>
/// Finds pods that don't become ready with their old template. The update of their StatefulSet waits until all pods are
/// ready, so it would wait forever (Kubernetes, "Forced rollback"). Pure.
/// </summary>
public static class StuckPods
{
    private static readonly TimeSpan s_atOnce = TimeSpan.FromSeconds(2);

    /// <summary>The time that a pod gets to become ready if a restart could cost something.</summary>
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(30);

    /// <summary>The StatefulSet that created the pod; null when none did.</summary>
    public static string? SetOf(JsonObject pod) => pod.At("metadata", "ownerReferences").Items()
        .FirstOrDefault(owner => owner["kind"].Text() == "StatefulSet")?["name"].Text();

    /// <summary>
    /// The reason to replace the pod, now that <paramref name="set"/> has another revision; null when it must stay: it
    /// may still become ready, or it has data that would be lost.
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
        var reason = PodDiagnosis.Diagnose(pod, events).FirstOrDefault(found => found.Kind != ReasonKind.Probe);
        if (waited > s_patience)
            return reason ?? (MayHoldData(pod) ? null : new(ReasonKind.Probe, pod.Name(), "it runs, but isn't ready"));
        return MayHoldData(pod) ? null : reason;
    }

    /// <summary>Whether the pod has another template than its StatefulSet.</summary>
    public static bool IsOutdated(JsonObject pod, JsonObject set) =>
        ReadinessRules.IsObserved(set) && pod.At("metadata", "deletionTimestamp") is null
        && pod.At("metadata", "labels", "controller-revision-hash").Text()
            != set.At("status", "updateRevision").Text();

    /// <summary>Whether a pod that isn't ready has data in itself that clients could write: it was ready.</summary>
    public static bool MayHoldData(JsonObject pod) =>
        pod.At("spec", "volumes").Items().Any(v => v["name"].Text() is "data" or "log" && v["emptyDir"] is not null)
        && Time(pod.Condition("Ready")?["lastTransitionTime"]) - Time(pod.At("status", "startTime")) > s_atOnce;

    private static DateTimeOffset? Time(JsonNode? value) => DateTimeOffset.TryParse(
        value.Text(), CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) ? time : null;
}
