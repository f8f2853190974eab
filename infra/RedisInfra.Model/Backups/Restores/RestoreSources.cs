using RedisInfra.Contract.Backups;

namespace RedisInfra.Model.Backups.Restores;

/// <summary>What the agent of a member has said about flushes.</summary>
/// <param name="Shard">The number of its shard; -1 for a pod that an unfinished update removes.</param>
/// <param name="Flushes">Null if it hasn't answered.</param>
public sealed record MemberFlushes(string Pod, int Shard, IReadOnlyList<NotedFlush>? Flushes)
{
    /// <summary>Why it hasn't answered.</summary>
    public string Why { get; init; } = "";

    public bool IsReplica { get; init; }
}

/// <summary>The newest copy from before a loss: a kept AOF, a backup, or neither.</summary>
/// <param name="Aof">The loss whose AOF is the copy. That is the loss itself, unless its AOF isn't kept.</param>
public sealed record LossSource(FlushLoss Loss, FlushLoss? Aof, BackupRow? Backup)
{
    public bool Exists => Aof is not null || Backup is not null;
}

/// <summary>The result of <see cref="RestoreSources.Choose"/>.</summary>
public abstract record SourceChoice
{
    private SourceChoice()
    {
    }

    /// <summary>These shards may keep a better copy than any that is known.</summary>
    public sealed record Unknown(IReadOnlyList<int> Shards) : SourceChoice;

    /// <summary>No flush has emptied the databases in question.</summary>
    public sealed record NoFlush : SourceChoice;

    /// <summary>Only the user knows which flush was the accident, or whether any was.</summary>
    /// <param name="Newer">The backups that were taken after the first of the losses.</param>
    public sealed record Open(IReadOnlyList<FlushLoss> Losses, IReadOnlyList<BackupRow> Newer) : SourceChoice;

    /// <summary>One source for each shard and database that has lost keys.</summary>
    /// <param name="Others">The losses of the flushes that the user hasn't named.</param>
    public sealed record Chosen(IReadOnlyList<LossSource> Sources, IReadOnlyList<FlushLoss> Others) : SourceChoice;
}

/// <summary>
/// Chooses the copies that undo a flush, for <c>status</c> and <c>restore</c>. A restore never overwrites a key, so an
/// older copy would spoil a newer copy for good. That is why this function never guesses. Pure.
/// </summary>
public static class RestoreSources
{
    /// <summary>Agents look once a second, so times that are closer than this say nothing about the order.</summary>
    private static readonly TimeSpan s_precision = TimeSpan.FromSeconds(2);

    /// <param name="members">All members.</param>
    /// <param name="backups">The backups in the deployment's folder.</param>
    /// <param name="scope">The shards and databases that the user has named.</param>
    /// <param name="flushId">The flush that the user has named; null for none.</param>
    public static SourceChoice Choose(
        IReadOnlyList<MemberFlushes> members, IReadOnlyList<BackupRow> backups, RestoreScope scope, string? flushId)
    {
        var asked = members.Where(member => scope.Shards.Count == 0 || scope.Shards.Contains(member.Shard)).ToList();
        var losses = LossesOf(asked).FindAll(loss => scope.HasDatabase(loss.Database));
        if (FindUnknownShards(asked, losses) is [_, ..] unknown)
            return new SourceChoice.Unknown(unknown);
        if (losses.Count == 0)
            return new SourceChoice.NoFlush();

        var usable = backups.Where(IsUsable).OrderBy(backup => backup.Time).ToList();
        var newer = usable.FindAll(backup => backup.Time > losses[0].Time);
        var isRepeated = losses.DistinctBy(PlaceOf).Count() < losses.Count;
        var meant = flushId is null ? losses : Named(losses, flushId);
        var needsChoice = flushId is null ? isRepeated || newer.Count > 0 : meant.Count == 0;
        if (needsChoice)
            return new SourceChoice.Open(losses, newer);
        var sources = meant.ConvertAll(loss => NewestCopyBefore(loss, losses, usable));
        return new SourceChoice.Chosen(sources, [.. losses.Except(meant)]);
    }

    public static List<FlushLoss> LossesOf(IEnumerable<MemberFlushes> members) => FlushLoss.Group(
        from member in members
        from flush in member.Flushes ?? []
        select new PodFlush(member.Pod, flush) { Shard = member.Shard });

    public static bool IsUsable(BackupRow backup) =>
        backup is { Shards: > 0, ForeignBecause: null, SignatureFault: null, Test: not { HasPassed: false } };

    private static List<int> FindUnknownShards(List<MemberFlushes> members, List<FlushLoss> losses) =>
    [
        .. from shard in members.GroupBy(member => member.Shard)
           where !IsKnown([.. shard], losses.FindAll(loss => loss.Shard == shard.Key))
           orderby shard.Key
           select shard.Key,
    ];

    /// <summary>
    /// While a member doesn't answer, kept AOFs are evidence, and so is a master that has seen no flush. A replica may
    /// have got its keys after the flush.
    /// </summary>
    private static bool IsKnown(List<MemberFlushes> shard, List<FlushLoss> losses)
    {
        if (shard.TrueForAll(member => member.Flushes is not null))
            return true;
        return losses.Count > 0
            ? losses.TrueForAll(loss => loss.IsKept)
            : shard.Exists(member => member is { Flushes: not null, IsReplica: false });
    }

    /// <summary>A flush of a whole deployment has another id on each shard, but about the same time.</summary>
    private static List<FlushLoss> Named(List<FlushLoss> losses, string flushId)
    {
        var named = losses.FindAll(loss => loss.Notes.Any(note => note.Flush.Id == flushId));
        if (named is not [var first, ..])
            return [];

        var onOtherShards = from loss in losses
                            let distance = (loss.Time - first.Time).Duration()
                            where loss.Shard != first.Shard && distance <= FlushLoss.Window
                            orderby Math.Floor(distance / s_precision)
                            select loss;
        return [.. named.Concat(onOtherShards).DistinctBy(PlaceOf).OrderBy(PlaceOf)];
    }

    private static LossSource NewestCopyBefore(FlushLoss loss, List<FlushLoss> losses, List<BackupRow> backups)
    {
        if (loss.IsKept)
            return new(loss, Aof: loss, Backup: null);

        var aof = losses.FindLast(other => other.IsKept && PlaceOf(other) == PlaceOf(loss) && other.Time < loss.Time);
        var backup = backups.FindLast(backup => backup.Time < loss.Time);
        return aof is null || backup?.Time > aof.Time ? new(loss, Aof: null, backup) : new(loss, aof, Backup: null);
    }

    private static (int Shard, int Database) PlaceOf(FlushLoss loss) => (loss.Shard, loss.Database);
}
