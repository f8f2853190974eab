using System.Text.RegularExpressions;
using RedisInfra.Contract.Events;

namespace RedisInfra.Cli.Events;

/// <summary>The events of many pods in one order, and what may be missing from them. Pure.</summary>
internal sealed partial class EventTimeline
{
    public EventTimeline(IReadOnlyList<PodHistory> pods, DateTimeOffset since, bool showsRoutine)
    {
        var kinds = Enum.GetValues<EventKind>().Where(kind => showsRoutine || kind != EventKind.Routine).ToList();
        Since = since;
        Entries =
        [
            .. from pod in pods
               from entry in pod.Terminations.Concat(pod.Recorded?.Events ?? [])
               where entry.Time >= since && kinds.Contains(entry.Kind)
               orderby entry.Time
               select (pod, entry with { Reason = ServiceDomain().Replace(entry.Reason, "") }),
        ];
        Gaps = [.. pods.SelectMany(pod => GapsOf(pod, kinds)).OrderBy(gap => gap.Kind)];
    }

    public DateTimeOffset Since { get; }

    /// <summary>The oldest event comes first. Reasons name pods instead of their hosts.</summary>
    public IReadOnlyList<(PodHistory Source, PodEvent Event)> Entries { get; }

    public IReadOnlyList<HistoryGap> Gaps { get; }

    /// <summary>What follows a pod's name in its host name: ".orders-pods.prod.svc.cluster.local".</summary>
    [GeneratedRegex(@"\.[a-z0-9-]+\.[a-z0-9-]+\.svc\b(\.[a-z0-9-]+)*")]
    private static partial Regex ServiceDomain();

    private IEnumerable<HistoryGap> GapsOf(PodHistory pod, List<EventKind> kinds)
    {
        if (pod.Failure is not null)
            yield return new(pod, GapKind.Unread, pod.Failure);
        if (pod.VolumeProblem is not null)
            yield return new(pod, GapKind.Unsaved, pod.VolumeProblem);
        if (pod.Recorded is not { } history)
            yield break;

        if (history.BeganAt > Since)
            yield return new(pod, GapKind.Short, "pods were created, or replaced without a volume", history.BeganAt);
        foreach (var kind in kinds.Where(kind => history.DroppedBefore(kind) > Since))
        {
            var reason = $"a pod keeps its last {EventHistory.MaxPerKind} {kind.ToString().ToLowerInvariant()} events";
            yield return new(pod, GapKind.Dropped, reason, history.DroppedBefore(kind));
        }
    }
}

/// <summary>A reason why events of a pod may be missing.</summary>
/// <param name="Source">The pod.</param>
/// <param name="Kind">The kind of the gap.</param>
/// <param name="Reason">The cause, as a clause.</param>
/// <param name="Until">The time at which the gap ends; null if that isn't known.</param>
internal sealed record HistoryGap(PodHistory Source, GapKind Kind, string Reason, DateTimeOffset? Until = null);

internal enum GapKind
{
    /// <summary>The pod's agent wasn't read.</summary>
    Unread,

    /// <summary>The agent can't read or save the history on its volume.</summary>
    Unsaved,

    /// <summary>The history begins after the requested time.</summary>
    Short,

    /// <summary>Old events of one kind have made room for newer events.</summary>
    Dropped,
}
