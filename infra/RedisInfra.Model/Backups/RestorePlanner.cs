using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Backups;

/// <summary>What a restore takes, and what it refuses before it writes a key.</summary>
/// <param name="settings">The deployment that gets the keys, and its request.</param>
public sealed class RestorePlanner(BackupSettings settings)
{
    /// <summary>A little slower than in docs/explanation/benchmarks.md, where no network is in between.</summary>
    private const double KeysPerSecond = 25_000, BytesPerSecond = 20 << 20;

    /// <summary>Files are compressed, and small keys have much overhead in memory.</summary>
    private const int MemoryPerFileByte = 8;

    private const long ServerReserve = 96 << 20;

    private RestoreRequest Request => settings.Restore!;

    private long Room => Request.MaxMemory * settings.Servers.DistinctBy(server => server.Shard).Count();

    /// <summary>The backup that is meant.</summary>
    /// <exception cref="DiagnosticException">There is none, or it isn't clear which.</exception>
    public StoredBackup Choose(IReadOnlyList<StoredBackup> stored)
    {
        var isLatest = Request.Backup == RestoreRequest.Latest;
        var whole = stored.Where(one => one.Manifest is not null || one.IsUnreadable)
            .OrderByDescending(one => one.Manifest?.Time ?? StoredBackup.TimeOf(one.Id)).ToList();
        var newest = whole.Where(one => one.Manifest is not null).DistinctBy(one => one.Manifest!.Deployment).ToList();
        var backup = whole.Find(one => isLatest || one.Id == Request.Backup);
        var usable = whole.Where(known => known.Manifest is not null).Select(known => known.Id).ToList();
        var newestIds = usable.Count == 0 ? "" : $" The newest usable backups are {Amounts.List(usable)}.";
        if (backup?.SignatureRefusal(settings.Place) is { } refusal)
            throw new DiagnosticException(refusal with { Remedy = refusal.Remedy + newestIds });
        var why = backup switch
        {
            null => "there is no such backup",
            { Manifest: null } => $"the manifest of {backup.Id} can't be read",
            _ when !isLatest => null,
            _ when newest.Count > 1 => "the folder has backups of "
                + string.Join(" and ", newest.Select(one => $"{one.Manifest!.Deployment} (newest: {one.Id})")),
            { Test.HasPassed: false } => $"the test restore of {backup.Id} has failed",
            { IsUnreadable: true } => $"the test result of {backup.Id} is damaged or forged",
            _ => null,
        };
        if (why is null)
            return backup!;
        throw new DiagnosticException(BackupErrors.NoUsableBackup.At(
            settings.Place, $"Backup {Request.Backup} can't be restored: {why}.",
            remedy: usable.Count == 0 ? "Check the bucket and the folder." : $"Set the id of a backup.{newestIds}"));
    }

    /// <summary>Plans the restore of a backup from its manifest.</summary>
    /// <param name="backup">The chosen one.</param>
    /// <param name="stored">All in its folder.</param>
    /// <param name="modules">Those of the deployment's image.</param>
    public RestorePlan Plan(StoredBackup backup, IReadOnlyList<StoredBackup> stored, IEnumerable<string> modules)
    {
        var (manifest, files) = (backup.Manifest!, backup.Manifest!.Files);
        List<string> warnings = [];
        // After FLUSHALL, the newest backup may be one of empty servers.
        if (Request.Backup == RestoreRequest.Latest && stored.Where(one => Keys(one) > 2 * Keys(backup))
            .MaxBy(one => one.Manifest!.Time) is { } fuller)
        {
            warnings.Add($"Backup {fuller.Id} is older, but has {Amounts.Count(Keys(fuller), "key")}.");
        }

        if (manifest.Image != settings.Image)
        {
            var servers = string.Join(" and ", files.Select(file => file.Server).Distinct());
            warnings.Add($"The backup was written by another image ({servers}). If the deployment's image can't load "
                + "its files, restore.serverImage must name an image that can.");
        }

        if (backup.Test is { HasPassed: false } test)
            warnings.Add($"Its test restore has failed: {test.Summary}.");
        if (files.SelectMany(file => file.Modules).Except([.. modules, "lua"]).ToList() is [_, ..] missing)
        {
            warnings.Add($"The deployment lacks the modules {string.Join(", ", missing)}. If the backup has keys of "
                + "them, the restore is refused before it writes a key.");
        }

        return new(
            $"backup {backup.Id} of {manifest.Deployment}: {manifest.Contents()}",
            Time(Keys(backup), files.Sum(file => Math.Max(file.Bytes, file.DataMemory))),
            ServerReserve + (files.Max(file => file.UsedMemory) * 13 / 10))
        { Id = backup.Id, Warnings = warnings };

        static long Keys(StoredBackup one) => one.Manifest?.Files.Sum(file => file.Keys) ?? 0;
    }

    /// <summary>Plans the restore of plain files, of which only the sizes are known.</summary>
    public RestorePlan Plan(IReadOnlyList<long> sizes) => new(
        $"{Amounts.Count(sizes.Count, "RDB file")} of {Amounts.Bytes(sizes.Sum())} in {settings.Place}",
        Time(sizes.Sum() / 100, sizes.Sum()),
        ServerReserve + Math.Min(MemoryPerFileByte * sizes.Max(), Room > 0 ? Room * 13 / 10 : long.MaxValue))
    {
        Warnings = ["The keys in plain files are counted and checked when the restore begins, before it writes one."],
    };

    /// <summary>What these files need, and the deployment lacks.</summary>
    /// <param name="files">The files, as their manifest or their loaded server describes them.</param>
    /// <param name="expiresFields">Whether the deployment's servers know HPEXPIREAT.</param>
    public IEnumerable<Diagnostic> Check(IReadOnlyList<BackupFile> files, bool expiresFields)
    {
        var last = files.SelectMany(file => file.Databases).DefaultIfEmpty().Max();
        if (last >= Request.Databases)
        {
            yield return BackupErrors.KeysDoNotFit.At(
                settings.Deployment,
                $"The files have keys in database {last}, and the deployment has only "
                + $"{Amounts.Count(Request.Databases, "database")}.",
                remedy: $"Restore into a standalone or a Sentinel set with at least {last + 1} databases.");
        }

        if (files.Sum(file => file.ExpiringHashes) > 0 && !expiresFields)
        {
            yield return BackupErrors.KeysDoNotFit.At(
                settings.Deployment, $"The files have hash fields that expire, which {settings.Image} doesn't support.",
                remedy: "Restore into Redis 7.4, Valkey 9, or a newer version.");
        }
    }

    /// <summary>Why the declared servers can't hold what the manifest says; null if they can.</summary>
    public Diagnostic? CheckRoom(IReadOnlyList<BackupFile> files)
    {
        var needed = files.Sum(file => file.DataMemory);
        return Room > 0 && needed > Room ? TooLittleMemory(settings.Deployment, needed, Room) : null;
    }

    /// <summary>Why a master can't get its keys; null if it can. A server that evicts would drop them silently.
    /// </summary>
    public static Diagnostic? CheckRoom(ServerReading master, long needed)
    {
        var info = master.Info;
        // FLUSHALL doesn't free what scripts have left behind.
        var held = info.KeyCount == 0 ? info.DataMemory : 0;
        var room = info.Number("maxmemory") - info.Number("used_memory_startup")
            - (info.Number("repl_backlog_active") * info.Number("repl_backlog_size"));
        if (info.Number("maxmemory") == 0 || needed <= room - held)
            return null;
        return TooLittleMemory(master.Server.Shard, needed, Math.Max(0, room - held));
    }

    /// <summary>The finding for a master at which a restore has begun, and hasn't finished.</summary>
    /// <param name="where">The master.</param>
    /// <param name="restore">Its note of the restore.</param>
    public static Diagnostic Unfinished(string where, string restore) => BackupErrors.RestoreUnfinished.At(
        where, $"The restore of {restore} hasn't finished, so keys may be missing, and no backup is taken.",
        remedy: "Running up with the same restore continues it. To cancel it, and to back up the keys that are there, "
            + "send FUNCTION DELETE redisinfra_restore to each master.");

    /// <summary>The refusal of servers that have keys before a restore. A kept PVC may have brought them.</summary>
    /// <param name="where">The restore or its deployment.</param>
    /// <param name="keys">Who has how many keys, as a clause.</param>
    public static Diagnostic ExistingKeys(string where, string keys) => BackupErrors.ServersHaveKeys.At(
        where, $"The servers aren't empty: {keys}.",
        remedy: $"{BackupErrors.ServersHaveKeys.Remedy} "
            + $"{DestructiveAdvice.EmptyServer("these servers", Evidence.None)}.");

    /// <summary>The warning for a restore that is removed before its Job has succeeded; null if it wrote nothing.
    /// </summary>
    /// <param name="where">The restore.</param>
    /// <param name="plan">Its plan.</param>
    /// <param name="partlyRestored">The servers that have the note of an unfinished restore.</param>
    /// <param name="haveAllAnswered">Whether there are servers, and each has said whether it has that note.</param>
    public static Diagnostic? Removed(
        string where, RestorePlan plan, IReadOnlyList<string> partlyRestored, bool haveAllAnswered)
    {
        var removed = $"The restore of {plan.Summary} is removed";
        if (partlyRestored.Count > 0)
        {
            return Warning(
                $"{removed}, and {Amounts.List(partlyRestored)} may have only some of its keys.",
                "To get all keys, restore the backup into a new deployment. No backup is taken of these servers until "
                + "you send FUNCTION DELETE redisinfra_restore to each master, which keeps their keys.");
        }

        if (haveAllAnswered)
            return null;
        return Warning(
            $"{removed}, and it isn't known whether it wrote any keys, because not all servers answer.",
            "When the servers run, use redisinfra status: it reports each master that has only a part of a restore.");

        Diagnostic Warning(string text, string remedy) =>
            BackupErrors.RestoreUnfinished.At(where, text, remedy: remedy) with { Severity = Severity.Warning };
    }

    private static Diagnostic TooLittleMemory(string where, long needed, long room) => BackupErrors.KeysDoNotFit.At(
        where, $"The keys need {Amounts.Bytes(needed)} of memory, and maxmemory leaves room for {Amounts.Bytes(room)}.",
        remedy: "Give the servers more memory, or declare more shards.");

    private static TimeSpan Time(long keys, long bytes) =>
        TimeSpan.FromSeconds(Math.Ceiling(10 + (keys / KeysPerSecond) + (bytes / BytesPerSecond)));
}
