using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>
/// Decides whether a restore that has copied all files has succeeded. Each master is judged by itself, so that the
/// evictions or the new keys of one master can't hide the loss of another.
/// </summary>
/// <param name="settings">The deployment and its request.</param>
/// <param name="room">The rules for its memory.</param>
/// <param name="masters">The masters that were filled.</param>
public sealed class RestoreVerdict(BackupSettings settings, RestoreRoom room, IReadOnlyList<FilledMaster> masters)
{
    private long Missing => masters.Sum(master => master.Missing);

    /// <summary>Refuses masters with keys, unless the restore is partial, or has found them empty before.</summary>
    /// <param name="marker">The text of this restore's marker.</param>
    public static Diagnostic? RefuseKeys(BackupSettings settings, IReadOnlyList<ServerReading> masters, string marker)
    {
        var keys = masters.Sum(master => master.Info.KeyCount);
        if (keys == 0 || settings.Restore!.Scope.IsPartial() || masters.Any(master => master.Restore == marker))
            return null;
        return SharedErrors.ServersHaveKeys.At(
            settings.Deployment, $"The servers aren't empty: they have {Amounts.Count(keys, "key")}.");
    }

    /// <summary>The finding for a restore that the next run continues.</summary>
    public static Diagnostic Stopped(string deployment, string why, string remedy, bool hasWritten = true)
    {
        var state = hasWritten ? " The keys that were written so far stay." : "";
        return SharedErrors.RestoreStopped.At(
            deployment, $"The restore has stopped: {why.TrimEnd('.')}.{state}",
            remedy: $"{remedy}. Running the same command again continues.");
    }

    /// <summary>Why the restore has failed; null if it has succeeded.</summary>
    public Diagnostic? Failure()
    {
        var guarded = masters.Where(master => !master.WasAsFull).ToList();
        var evicted = guarded.Sum(master => master.Evicted);
        if (room.CheckResult(guarded.ConvertAll(master => master.After), evicted) is { } eviction)
            return eviction;
        if (masters.Any(master => master.WasEmptied))
            return Stopped(settings.Deployment, "a database was emptied meanwhile", "Stop clients that delete keys");

        // Clients keep working during a partial restore, and a key that they delete must not come back once more.
        if (Missing == 0 || settings.Restore!.Scope.IsPartial())
            return null;
        return Stopped(
            settings.Deployment, $"the servers lack {Amounts.Count(Missing, "key")}",
            "Stop clients that delete keys, and check that no two files have the same key");
    }

    /// <summary>The clauses of the summary of a restore that has succeeded.</summary>
    /// <param name="origin">The backup or the files.</param>
    public IReadOnlyList<string> Summarize(string origin)
    {
        var counts = masters.SelectMany(master => master.Counts).ToList();
        var added = counts.Sum(count => count.Added);
        var existing = counts.Sum(count => count.Existing);
        var expired = counts.Sum(count => count.Expired);
        var misplaced = counts.Sum(count => count.Misplaced);
        List<string> details = [];
        if (existing > 0)
            details.Add($"the servers already had {Amounts.Count(existing)} of them, which were kept");
        if (Missing > 0)
            details.Add($"clients have deleted at least {Amounts.Count(Missing)} of them since, or have set a TTL");
        if (expired > 0)
            details.Add($"{Amounts.Count(expired)} more had expired");
        if (misplaced > 0)
            details.Add($"{Amounts.Count(misplaced)} more were left out: their shard didn't serve them");
        var evicted = masters.Sum(master => master.Evicted);
        var restored = $"restored {Amounts.Count(added + existing, "key")} from {origin}";
        return [restored, .. details, .. room.Summarize([.. masters.Select(master => master.After)], evicted)];
    }

    /// <summary>
    /// The clause that names the shards outside of the scope which now have slots of the filled shards; none if there
    /// are no such shards. Keys that were lost before their slots moved are still missing there.
    /// </summary>
    /// <param name="files">The files of the restore. Only the files of a cluster's backup name their slots.</param>
    /// <param name="allMasters">The masters of all shards.</param>
    public IReadOnlyList<string> SummarizeMovedSlots(
        IReadOnlyList<BackupFile> files, IReadOnlyList<ServerReading> allMasters)
    {
        var scope = settings.Restore!.Scope;
        var ownFiles = files.Where(file => file.Slots is not null && scope.HasShard(settings, file.Shard)).ToList();
        var names = settings.ShardNames();
        var newOwners = allMasters
            .Where(master => master.Node is not null && !scope.HasShard(settings, master.Server.Shard))
            .Where(master => ownFiles.Exists(file => KeyRouters.MayRoute(file, ring: null, master, allMasters)))
            .Select(master => names.IndexOf(master.Server.Shard)).ToList();
        if (newOwners.Count == 0)
            return [];

        var filled = new RestoreScope { Shards = scope.Shards }.Describe();
        var others = new RestoreScope { Shards = newOwners }.Describe();
        var clause = $"slots have moved from {filled} to {others} since the backup, and their keys weren't restored: "
            + $"if the keys were lost before the slots moved, restore {others} too";
        return [clause];
    }
}
