using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Backups.Restores;

/// <summary>A flush as the agent in one pod has noted it.</summary>
/// <param name="Shard">The number of the pod's shard.</param>
public sealed record PodFlush(string Pod, int Shard, NotedFlush Flush);

/// <summary>Plans <c>redisinfra restore --before-flush</c>.</summary>
public static class FlushUndo
{
    /// <summary>The number of a pod's shard; -1 if the pod isn't declared.</summary>
    public static int ShardOf(BackupSettings settings, string pod)
    {
        // A single server has the name of its Service.
        var server = settings.Servers.FirstOrDefault(
            server => settings.Servers.Count == 1 || server.Host.StartsWith($"{pod}.", StringComparison.Ordinal));
        return settings.ShardNames().IndexOf(server?.Shard ?? "");
    }

    /// <summary>
    /// One flush for each shard: the first whose AOF is kept. A replica's AOF is as good as the master's, because it
    /// has the same writes before the flush.
    /// </summary>
    public static List<PodFlush> Choose(IEnumerable<PodFlush> found, IReadOnlyList<int> shards) =>
    [
        .. found.Where(entry => entry.Shard >= 0 && (shards.Count == 0 || shards.Contains(entry.Shard)))
            .OrderBy(entry => entry.Shard).ThenBy(entry => !entry.Flush.IsKept()).ThenBy(entry => entry.Flush.Time)
            .DistinctBy(entry => entry.Shard),
    ];

    /// <summary>The databases that any of these flushes has emptied; empty for all.</summary>
    public static List<int> DatabasesOf(IReadOnlyList<PodFlush> flushes) =>
        flushes.Any(entry => entry.Flush.Databases.Count == 0)
            ? []
            : [.. flushes.SelectMany(entry => entry.Flush.Databases).Distinct().Order()];

    /// <summary>Whether a restore has left nothing in a flush's AOF that anybody may still need.</summary>
    public static bool IsUndone(NotedFlush flush, RestoreScope restored, BackupSettings settings)
    {
        var emptied = flush.Databases.Count > 0 ? flush.Databases : Enumerable.Range(0, settings.Restore!.Databases);
        return emptied.All(restored.HasDatabase);
    }

    /// <summary>The refusal for flushes whose AOF isn't kept. It offers the last backup before them.</summary>
    /// <param name="lost">Those flushes; empty if no flush is known.</param>
    /// <param name="backups">The deployment's backups, the oldest first.</param>
    public static Diagnostic Refusal(string name, IReadOnlyList<PodFlush> lost, IReadOnlyList<BackupRow> backups)
    {
        var reasons = lost.Select(entry => $"at {entry.Pod}, {entry.Flush.WhyNotKept}")
            .DefaultIfEmpty("there was no flush within the last day, or it was restored or forgotten");
        var flushedAt = lost.Min(entry => (DateTimeOffset?)entry.Flush.Time) ?? DateTimeOffset.MaxValue;
        var last = backups.LastOrDefault(row => row.Shards > 0 && row.Time < flushedAt);
        var scope = new RestoreScope { Shards = [.. lost.Select(entry => entry.Shard)], Databases = DatabasesOf(lost) };
        var remedy = last is null
            ? "There is no backup to restore instead."
            : $"To use the last backup instead, run: redisinfra restore {name} --backup {last.Id}{OptionsOf(scope)}";
        return SharedErrors.Flushed.At(
            name, $"Nothing was written, because the AOF isn't kept: {Amounts.Clauses(reasons)}.", remedy: remedy);
    }

    /// <summary>Such as " --shards 0 2"; "" for a scope without limits.</summary>
    public static string OptionsOf(RestoreScope scope)
    {
        return Option("shards", scope.Shards) + Option("databases", scope.Databases);

        static string Option(string name, IReadOnlyList<int> numbers) =>
            numbers.Count == 0 ? "" : $" --{name} {string.Join(' ', numbers.Order())}";
    }

    /// <summary>The scope names no shards, because the keys go to whichever shard has their slots now.</summary>
    /// <param name="databases">The databases that the user has named; empty for the flushed ones.</param>
    public static (RestorePlan Plan, RestoreChoice Choice) Plan(
        BackupSettings settings, IReadOnlyList<PodFlush> flushes, IReadOnlyList<int> databases)
    {
        var named = new RestoreScope { Databases = databases.Count > 0 ? databases : DatabasesOf(flushes) };
        var all = new RestoreScope { Databases = [.. Enumerable.Range(0, settings.Restore!.Databases)] };
        var files = flushes.Select(entry => entry.Flush.Data with { Name = entry.Pod }).ToList();

        var warnings = new List<string> { "No existing key is overwritten." };
        if (flushes.Any(entry => entry.Flush.RepeatedAt is not null))
            warnings.Add("There were several flushes. What clients wrote after the first one doesn't come back.");
        if (flushes.Any(entry => entry.Flush.MayReplayWrongly))
        {
            warnings.Add("Hash fields had a TTL. If a field was changed before its TTL was removed or extended, Redis "
                + "may replay it wrongly: check such hashes afterwards.");
        }

        var keys = named.IsPartial() ? $"the keys of {named.Describe()}" : "the keys";
        var shards = new RestoreScope { Shards = [.. flushes.Select(entry => entry.Shard)] }.Describe();
        var bytes = files.Sum(file => file.Bytes + file.DataMemory);
        var plan = new RestorePlan(
            $"{keys} from before the flush of {shards}, out of {Amounts.Bytes(files.Sum(file => file.Bytes))} of AOF",
            RestorePlan.EstimateTime(files.Sum(file => file.Keys), bytes),
            // On its way to the flush, the server may have used all of its memory.
            TemporaryServerMemory.For(files.Max(file => Math.Max(file.UsedMemory, file.MaxMemory))))
        {
            // The Job has each AOF, and the RDB file that it makes of it.
            FileBytes = bytes,
            Warnings = warnings,
        };
        return (plan, new(named.IsPartial() ? named : all) { Flushed = files });
    }
}
