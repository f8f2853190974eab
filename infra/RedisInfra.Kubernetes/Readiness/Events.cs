using k8s.Models;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Finds the events that explain the state of an object.</summary>
internal static class Events
{
    /// <summary>The events about all objects that ever had this name, the latest first.</summary>
    public static IEnumerable<Corev1Event> About(this IEnumerable<Corev1Event> events, string kind, string name) =>
        events.Where(entry => entry.InvolvedObject?.Kind == kind && entry.InvolvedObject.Name == name)
            .OrderByDescending(LastSeen);

    /// <summary>False for an event about an earlier object with the same name.</summary>
    public static bool MayBeAbout(this Corev1Event entry, string uid) =>
        string.IsNullOrEmpty(entry.InvolvedObject?.Uid) || entry.InvolvedObject.Uid == uid;

    /// <summary>The time of the event. Which field holds it depends on the API that the event's source uses.</summary>
    public static DateTime LastSeen(this Corev1Event entry) =>
        entry.LastTimestamp ?? entry.Series?.LastObservedTime ?? entry.EventTime ?? DateTime.MinValue;

    public static string OneLine(this Corev1Event entry) => KubeErrors.OneLine(entry.Message ?? "");
}
