using RedisInfra.Contract.Backups;

namespace RedisInfra.Model.Backups.Restores;

/// <summary>A flush as the agent in one pod has noted it.</summary>
public sealed record PodFlush(string Pod, NotedFlush Flush)
{
    /// <summary>The number of the pod's shard, where that matters.</summary>
    public int Shard { get; init; }
}

/// <summary>The keys that one flush has deleted from one database of one shard.</summary>
/// <param name="Notes">What the members of the shard have noted, the earliest first.</param>
public sealed record FlushLoss(int Database, IReadOnlyList<PodFlush> Notes)
{
    /// <summary>Agents notice the same flush within this time, which includes the difference of their clocks.</summary>
    public static readonly TimeSpan Window = TimeSpan.FromSeconds(10);

    /// <summary>
    /// A note whose AOF is kept, if there is one. A replica's AOF is as good as the master's, because it has the same
    /// writes before the flush.
    /// </summary>
    public PodFlush Best => Notes.FirstOrDefault(note => note.Flush.IsKept()) ?? Notes[0];

    public bool IsKept => Best.Flush.IsKept();

    public int Shard => Best.Shard;

    public DateTimeOffset Time => Best.Flush.Time;

    /// <summary>The estimated number of deleted keys.</summary>
    public long Keys => Best.Flush.Keys[Database];

    /// <summary>Finds out which notes mean the same flush. The oldest loss comes first.</summary>
    public static List<FlushLoss> Group(IEnumerable<PodFlush> notes)
    {
        List<FlushLoss> losses = [];
        foreach (var note in notes.OrderBy(note => note.Flush.Time).ThenBy(note => note.Pod, StringComparer.Ordinal))
        {
            foreach (var database in note.Flush.Keys.Keys.Order())
            {
                var index = losses.FindIndex(loss => loss.Database == database && loss.IsAlsoMeantBy(note));
                if (index < 0)
                    losses.Add(new(database, [note]));
                else
                    losses[index] = new(database, [.. losses[index].Notes, note]);
            }
        }

        return losses;
    }

    private bool IsAlsoMeantBy(PodFlush note)
    {
        var first = Notes[0].Flush;
        var isOtherMember = Notes.All(other => other.Pod != note.Pod);
        return isOtherMember && note.Flush.ReplicationId == first.ReplicationId
            && note.Flush.Time - first.Time <= Window;
    }
}
