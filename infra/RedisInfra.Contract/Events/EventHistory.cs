namespace RedisInfra.Contract.Events;

/// <summary>The latest events of one member.</summary>
/// <param name="BeganAt">When the first agent that has contributed to this history started.</param>
/// <param name="Events">The events, the oldest first.</param>
public sealed record EventHistory(DateTimeOffset BeganAt, IReadOnlyList<PodEvent> Events)
{
    /// <summary>The limit applies to each kind separately, so that a crash loop can't push out a failover.</summary>
    public const int MaxPerKind = 64;

    /// <summary>Adds the newest event, and drops the oldest event of its kind if there are too many.</summary>
    public EventHistory Add(PodEvent added) => this with { Events = KeepLatest(Events.Append(added)) };

    /// <summary>Puts the history of the member's earlier pods in front. The two histories may overlap.</summary>
    public EventHistory After(EventHistory earlier) => new(
        earlier.BeganAt < BeganAt ? earlier.BeganAt : BeganAt, KeepLatest(earlier.Events.Union(Events)));

    /// <summary>The time before which events of a kind may have been dropped; null if none was dropped.</summary>
    public DateTimeOffset? DroppedBefore(EventKind kind)
    {
        var kept = Events.Where(entry => entry.Kind == kind).ToList();
        return kept.Count < MaxPerKind ? null : kept[0].Time;
    }

    private static List<PodEvent> KeepLatest(IEnumerable<PodEvent> all)
    {
        var events = all.ToList();
        var counts = new Dictionary<EventKind, int>();
        for (var index = events.Count - 1; index >= 0; index--)
        {
            var kind = events[index].Kind;
            counts[kind] = counts.GetValueOrDefault(kind) + 1;
            if (counts[kind] > MaxPerKind)
                events.RemoveAt(index);
        }

        return events;
    }
}
