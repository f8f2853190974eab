using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Backups.Restores;

/// <summary>Turns a <see cref="SourceChoice"/> into the Jobs and the messages of <c>redisinfra restore</c>.</summary>
public static class FlushUndo
{
    /// <summary>The number of a pod's shard; -1 if the pod isn't declared.</summary>
    public static int ShardOf(BackupSettings settings, string pod)
    {
        // A standalone server has the name of its Service.
        var isStandalone = settings.Topology == BackupTopology.Standalone;
        var server = settings.Servers.FirstOrDefault(
            server => isStandalone || server.Host.StartsWith($"{pod}.", StringComparison.Ordinal));
        return settings.ShardNames().IndexOf(server?.Shard ?? "");
    }

    /// <summary>Such as " --shards 0 2"; "" for a scope without limits.</summary>
    public static string OptionsOf(RestoreScope scope)
    {
        return Option("shards", scope.Shards) + Option("databases", scope.Databases);

        static string Option(string name, IReadOnlyList<int> numbers) =>
            numbers.Count == 0 ? "" : $" --{name} {string.Join(' ', numbers.Order())}";
    }

    /// <summary>
    /// Splits sources into Jobs. A Job fills the same databases from all of its files, and reads either AOFs or one
    /// backup.
    /// </summary>
    public static List<List<LossSource>> SplitIntoJobs(IEnumerable<LossSource> sources) =>
    [
        .. sources.GroupBy(source => (source.Loss.Shard, source.Aof?.Best, source.Backup))
            .GroupBy(file => (file.Key.Backup, Databases: string.Join(' ', ScopeOf(file).Databases)))
            .OrderBy(job => job.Key.Backup is not null)
            .Select(job => job.SelectMany(file => file).ToList()),
    ];

    public static RestoreScope ScopeOf(IEnumerable<LossSource> sources) => ScopeOf(sources.Select(one => one.Loss));

    /// <summary>The notes that are of no use once these sources are restored.</summary>
    public static List<UndoneFlush> UndoneBy(IEnumerable<LossSource> sources) =>
    [
        .. from source in sources
           from note in source.Loss.Notes.Union(source.Aof?.Notes ?? [])
           group source.Loss.Database by (note.Pod, note.Flush.Id) into databases
           select new UndoneFlush(databases.Key.Pod, databases.Key.Id, [.. databases]),
    ];

    /// <summary>The scope names no shards, because the keys go to whichever shard has their slots now.</summary>
    /// <param name="sources">The sources of one Job, which are AOFs.</param>
    public static RestoreStep PlanAofs(IReadOnlyList<LossSource> sources)
    {
        var notes = sources.Select(source => source.Aof!.Best).Distinct().ToList();
        var files = notes.ConvertAll(note => note.Flush.Data with { Name = $"{note.Pod}/{note.Flush.Id}" });
        var warnings = new List<string> { "No existing key is overwritten." };
        if (notes.Exists(note => note.Flush.MayReplayWrongly))
        {
            warnings.Add("Hash fields had a TTL. If a field was changed before its TTL was removed or extended, Redis "
                + "may replay it wrongly: check such hashes afterwards.");
        }

        var scope = ScopeOf(sources);
        var size = Amounts.Bytes(files.Sum(file => file.Bytes));
        var bytes = files.Sum(file => file.Bytes + file.DataMemory);
        var plan = new RestorePlan(
            $"the keys from before the flush of {scope.Describe()}, out of {size} of AOF",
            RestorePlan.EstimateTime(files.Sum(file => file.Keys), bytes),
            // On its way to the flush, the server may have used all of its memory.
            TemporaryServerMemory.For(files.Max(file => Math.Max(file.UsedMemory, file.MaxMemory))))
        {
            // The Job has each AOF, and the RDB file that it makes of it.
            FileBytes = bytes,
            Warnings = warnings,
        };
        return new(plan, new(scope with { Shards = [] }) { Flushed = files, Undone = UndoneBy(sources) });
    }

    /// <summary>A line for each flush, with its id, its number of keys, and who has its AOF.</summary>
    public static IEnumerable<string> Describe(IEnumerable<FlushLoss> losses) =>
        from loss in losses
        group loss by loss.Best into ofFlush
        let flush = ofFlush.Key.Flush
        let keys = Amounts.Count(ofFlush.Sum(loss => loss.Keys), "key")
        let copy = flush.WhyNotKept ?? $"{ofFlush.Key.Pod} keeps the AOF"
        select $"Flush {flush.Id} emptied {ScopeOf(ofFlush).Describe()}, with about {keys}; {copy}.";

    /// <summary>A line for each flush, followed by the copy that stands in for an AOF that isn't kept.</summary>
    public static IEnumerable<string> Describe(IReadOnlyList<LossSource> sources) =>
        Describe(sources.Select(source => source.Loss)).Concat(
            from source in sources
            where source.Exists && !source.Loss.IsKept
            group source by source.Backup is { } backup ? $"backup {backup.Id}" : $"flush {source.Aof!.Best.Flush.Id}"
            into ofCopy
            select $"The newest copy of {ScopeOf(ofCopy).Describe()} from before that is {ofCopy.Key}.");

    /// <summary>A line for each candidate. An application's routine can leave many backups, but few flushes.</summary>
    public static IEnumerable<string> Describe(SourceChoice.Open open) => Describe(open.Losses).Concat(Excerpt.Lines(
        open.Newer.Reverse().Select(backup => $"Backup {backup.Id} has {Amounts.Count(backup.Keys, "key")}.")));

    public static Diagnostic OpenRefusal(string name) => CommandLineErrors.NeedsConfirmation.At(
        name, "Nothing was written, because only you know which of these copies is from before the loss.",
        cause: "A restore never overwrites a key, so older values would stay for good.",
        remedy: $"If a flush was the accident, run redisinfra restore {name} --before-flush ID with its id. If the "
            + $"keys were lost in another way, run redisinfra restore {name} --backup ID.");

    public static Diagnostic UnknownRefusal(string name, IReadOnlyList<int> shards, IEnumerable<MemberFlushes> members)
    {
        var reasons = members.Where(member => member.Flushes is null && shards.Contains(member.Shard))
            .Select(member => $"{member.Pod} ({member.Why.TrimEnd('.')})");
        return SharedErrors.NothingRestored.At(
            name, $"Nothing was written, because these servers can't be asked for a flush: {Amounts.List(reasons)}.",
            cause: "They may keep newer keys than any backup has, and a restore never overwrites a key.",
            remedy: "Run the command again when their pods run. To go on without "
                + $"{new RestoreScope { Shards = shards }.Describe()}, run redisinfra restore {name} --shards N with "
                + $"the other shards, or redisinfra restore {name} --backup ID.");
    }

    /// <summary>A Job only reaches the declared shards, so it must wait if only a leaving pod has the AOF.</summary>
    public static Diagnostic? LeavingRefusal(string name, IReadOnlyList<MemberFlushes> members)
    {
        var leaving = members.Where(member => member.Shard < 0).Select(member => member.Pod).ToList();
        if (KeptFlushes.LostWith(leaving, members.Select(member => (member.Pod, member.Flushes))) is not [var loss, ..])
            return null;
        return SharedErrors.NothingRestored.At(
            name, $"Nothing was written, because {loss.Best.Pod} keeps a flush, and an unfinished scale-in removes it.",
            remedy: "Declare the previous size, and run up. Then restore, and scale in afterwards.");
    }

    /// <param name="backups">The deployment's backups, the oldest first.</param>
    public static Diagnostic NoFlushRefusal(string name, IEnumerable<BackupRow> backups) => SharedErrors.Flushed.At(
        name, "Nothing was written, because there was no flush within the last day, or it was restored or forgotten.",
        remedy: backups.LastOrDefault(RestoreSources.IsUsable) is { } last
            ? $"To use the last backup instead, run: redisinfra restore {name} --backup {last.Id}"
            : "There is no backup to restore instead.");

    /// <summary>The refusal for a choice in which some loss has no copy; null if all have one.</summary>
    public static Diagnostic? MissingRefusal(string name, IReadOnlyList<LossSource> sources)
    {
        var missing = sources.Where(source => !source.Exists).ToList();
        if (missing.Count == 0)
            return null;
        return SharedErrors.Flushed.At(
            name, $"Nothing was written, because no AOF and no backup has the keys of {ScopeOf(missing).Describe()}.",
            remedy: missing.Count < sources.Count
                ? $"To restore the other keys, run redisinfra restore {name} --before-flush --shards N --databases N."
                : $"If you have RDB files from before the flush, run redisinfra restore {name} --files PATH.");
    }

    private static RestoreScope ScopeOf(IEnumerable<FlushLoss> losses) => new()
    {
        Shards = [.. losses.Select(loss => loss.Shard).Distinct().Order()],
        Databases = [.. losses.Select(loss => loss.Database).Distinct().Order()],
    };
}
