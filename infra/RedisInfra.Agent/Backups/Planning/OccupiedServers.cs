using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>
/// The refusal of a restore that names no shard or database, although the servers have keys. Even an empty shard isn't
/// filled without being named: otherwise one early write of a client would decide which shards a restore leaves out.
/// </summary>
public static class OccupiedServers
{
    /// <summary>Refuses masters with keys, unless the restore is partial, or has found them empty before.</summary>
    /// <param name="settings">The deployment and its request.</param>
    /// <param name="masters">The masters to fill.</param>
    /// <param name="marker">The text of this restore's marker.</param>
    /// <param name="files">The files of the restore.</param>
    public static IReadOnlyList<Diagnostic> Check(
        BackupSettings settings, IReadOnlyList<ServerReading> masters, string marker, IReadOnlyList<BackupFile> files)
    {
        var keys = masters.Sum(master => master.Info.KeyCount);
        if (keys == 0 || settings.Restore!.Scope.IsPartial() || masters.Any(master => master.Restore == marker))
            return [];

        var found = masters.Select(master => ShardKeys.From(master.Server.Shard, master.Info)).ToList();
        var refusal = ShardKeys.Refusal(settings.Deployment, $"they have {Amounts.Count(keys, "key")}");
        return [refusal, .. Compare(settings, found, files)];
    }

    /// <summary>Names the shards and databases that look emptied, and the lines that fill them.</summary>
    /// <param name="settings">The deployment.</param>
    /// <param name="found">The shards whose masters have answered.</param>
    /// <param name="files">The files of the backup. Nothing is known about plain files.</param>
    /// <returns>One finding; none if nothing looks emptied.</returns>
    public static IEnumerable<Diagnostic> Compare(
        BackupSettings settings, IReadOnlyList<ShardKeys> found, IReadOnlyList<BackupFile> files)
    {
        var names = settings.ShardNames();
        var counts = found.SelectMany(shard => Count(names, shard, files)).ToList();
        var emptied = counts.FindAll(count => count.LooksEmptied);
        if (emptied.Count == 0)
            yield break;

        var shards = emptied.Select(count => count.Shard).Distinct().Order().ToList();
        var databases = emptied.Select(count => count.Database).Distinct().Order().ToList();
        var areWholeShards = counts.Where(count => shards.Contains(count.Shard)).All(count => count.LooksEmptied);
        List<string> lines = [];
        if (areWholeShards || names.Count > 1)
            lines.Add($"`shards: [{string.Join(", ", shards)}]`");
        if (!areWholeShards)
            lines.Add($"`databases: [{string.Join(", ", databases)}]`");
        yield return SharedErrors.KeysLookLost.At(
            settings.Deployment, $"Compared with the backup, {Amounts.Clauses(emptied.Select(Describe))}.",
            remedy: $"To fill only these, add {string.Join(" and ", lines)} to restore, and run up again.");

        string Describe(DatabaseCount count)
        {
            var place = $"database {count.Database} of shard {count.Shard} ({names[count.Shard]})";
            return count.IsEmpty
                ? $"{place} is empty"
                : $"{place} has {Amounts.Count(count.Keys)} of {Amounts.Count(count.BackedUp, "key")} without a TTL";
        }
    }

    /// <summary>
    /// Compares each database with the file of the same shard. A backup of other shards only gives an average.
    /// </summary>
    private static IEnumerable<DatabaseCount> Count(
        List<string> names, ShardKeys shard, IReadOnlyList<BackupFile> files)
    {
        var hasSameShards = BackupFile.AreOfShards(files, names);
        var sources = files.Where(file => !hasSameShards || file.Shard == shard.Name).ToList();
        foreach (var database in sources.SelectMany(file => file.Databases).Distinct().Order())
        {
            var backedUp = sources.Sum(file => file.PersistentKeys.GetValueOrDefault(database));
            yield return new(
                names.IndexOf(shard.Name), database, IsEmpty: !shard.Databases.Contains(database),
                shard.PersistentKeys.GetValueOrDefault(database), hasSameShards ? backedUp : backedUp / names.Count);
        }
    }

    /// <summary>The keys without a TTL, now and in the backup. Other keys may have expired.</summary>
    private sealed record DatabaseCount(int Shard, int Database, bool IsEmpty, long Keys, long BackedUp)
    {
        public bool LooksEmptied => IsEmpty || KeyDrops.AreMostGone(BackedUp, Keys);
    }
}
