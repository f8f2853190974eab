using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>What a restore takes, and what it refuses before it writes a key.</summary>
/// <param name="settings">The deployment that gets the keys, and its request.</param>
public sealed class RestorePlanner(BackupSettings settings)
{
    /// <summary>Files are compressed, and small keys have much overhead in memory.</summary>
    private const int MemoryPerFileByte = 8;

    private const int AssumedBytesPerKey = 100;

    private RestoreRequest Request => settings.Restore!;

    private long Room => Request.MaxMemory * settings.CountShards();

    /// <summary>Chooses the backup that the request names, or the latest backup.</summary>
    /// <exception cref="DiagnosticException">
    /// There is no such usable backup, or it isn't clear which backup is meant.
    /// </exception>
    public StoredBackup Choose(IReadOnlyList<StoredBackup> stored)
    {
        var isLatest = Request.Backup == RestoreRequest.Latest;
        var newestFirst = BackupOrder.NewestFirst(
            stored.Where(folder => folder.Manifest is not null || folder.IsUnreadable));
        var readable = newestFirst.FindAll(folder => folder.Manifest is not null);
        var newest = readable.DistinctBy(folder => folder.Manifest!.Origin()).ToList();
        var backup = newestFirst.Find(folder => isLatest || folder.Id == Request.Backup);
        var usable = readable.ConvertAll(folder => folder.Id);
        var newestIds = usable.Count == 0 ? "" : $" The newest usable backups are {Amounts.List(usable)}.";
        // This comes first, because the other refusals suggest the newest backups, which lack the keys.
        if (isLatest && backup is not null && new BackupHolds(stored).RefuseLatest(backup, settings.Place) is { } drop)
            throw new DiagnosticException(drop);
        if (backup?.SignatureRefusal(settings.Place) is { } refusal)
            throw new DiagnosticException(refusal with { Remedy = refusal.Remedy + newestIds });
        var why = backup switch
        {
            null => "there is no such backup",
            { Manifest: null } => $"{backup.Id} is unreadable, because {backup.UnreadableReason}",
            _ when !isLatest => null,
            _ when newest.Count > 1 => "the folder has backups of "
                + string.Join(" and ", newest.Select(last => $"{last.Manifest!.Origin()} (newest: {last.Id})")),
            { Test.HasPassed: false } => $"the test restore of {backup.Id} has failed",
            { IsUnreadable: true } => $"{backup.Id} may have failed its test, because {backup.UnreadableReason}",
            _ => null,
        };
        if (why is null)
            return backup!;
        throw new DiagnosticException(SharedErrors.NoUsableBackup.At(
            settings.Place, $"Backup {Request.Backup} can't be restored: {why}.",
            remedy: usable.Count == 0 ? "Check the bucket and the folder." : $"Set the id of a backup.{newestIds}"));
    }

    /// <summary>Plans the restore of a backup from its manifest.</summary>
    /// <param name="backup">The result of <see cref="Choose"/>.</param>
    /// <param name="stored">All backups in the same folder.</param>
    /// <param name="modules">The modules that the deployment's servers load.</param>
    public RestorePlan Plan(StoredBackup backup, IReadOnlyList<StoredBackup> stored, IEnumerable<string> modules)
    {
        var manifest = backup.Manifest!;
        var files = manifest.Files;
        List<string> warnings = [];
        if (Request.Backup == RestoreRequest.Latest && FindFuller(backup, stored) is { } fuller)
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
        var missing = files.SelectMany(file => file.Modules).Except([.. modules, "lua"])
            .Select(OfficialModule.NameOfLoaded).ToList();
        if (missing.Count > 0)
        {
            warnings.Add($"The deployment doesn't declare the modules {string.Join(", ", missing)}. If the backup has "
                + "data of them, the restore is refused before it writes a key.");
        }

        return new(
            Summary: $"backup {backup.Id} of {manifest.Deployment}: {manifest.Contents()}",
            Time: RestorePlan.EstimateTime(Keys(backup), files.Sum(file => Math.Max(file.Bytes, file.DataMemory))),
            ServerMemory: TemporaryServerMemory.For(files.Max(file => file.UsedMemory)))
        {
            Id = backup.Id,
            Loss = new RestoreRoom(settings, backup.Id, files).ExpectedLoss(),
            FileBytes = files.Sum(file => file.Bytes),
            Warnings = warnings,
        };
    }

    /// <summary>Plans the restore of plain files, of which only the sizes are known.</summary>
    public RestorePlan Plan(IReadOnlyList<long> sizes)
    {
        var bytes = sizes.Sum();
        var maxNeeded = Room > 0 ? TemporaryServerMemory.ToLoad(Room) : long.MaxValue;
        return new(
            Summary: $"{Amounts.Count(sizes.Count, "RDB file")} of {Amounts.Bytes(bytes)} in {settings.Place}",
            Time: RestorePlan.EstimateTime(bytes / AssumedBytesPerKey, bytes),
            ServerMemory: TemporaryServerMemory.Reserve + Math.Min(MemoryPerFileByte * sizes.Max(), maxNeeded))
        {
            FileBytes = bytes,
            Warnings =
                ["The keys in plain files are counted and checked when the restore begins, before it writes one."],
        };
    }

    /// <summary>What these files need, and the deployment lacks.</summary>
    /// <param name="files">The files, as their manifest or their loaded server describes them.</param>
    /// <param name="expiresFields">Whether the deployment's servers know HPEXPIREAT.</param>
    public IEnumerable<Diagnostic> Check(IReadOnlyList<BackupFile> files, bool expiresFields)
    {
        var last = files.SelectMany(file => file.Databases).Where(Request.Scope.HasDatabase).DefaultIfEmpty().Max();
        if (last >= Request.Databases)
        {
            yield return SharedErrors.KeysDoNotFit.At(
                settings.Deployment,
                $"The files have keys in database {last}, and the deployment has only "
                + $"{Amounts.Count(Request.Databases, "database")}.",
                remedy: $"Restore into a standalone or a Sentinel set with at least {last + 1} databases.");
        }

        if (files.Sum(file => file.ExpiringHashes) > 0 && !expiresFields)
        {
            yield return SharedErrors.KeysDoNotFit.At(
                settings.Deployment, $"The files have hash fields that expire, which {settings.Image} doesn't support.",
                remedy: "Restore into Redis 7.4, Valkey 9, or a newer version.");
        }
    }

    /// <summary>
    /// Finds the newest backup with more than twice as many keys; null if there is none. No backup is held for
    /// keys that had a TTL, or that disappeared little by little.
    /// </summary>
    private static StoredBackup? FindFuller(StoredBackup backup, IReadOnlyList<StoredBackup> stored) =>
        BackupOrder.NewestFirst(stored).Find(other => KeyDrops.AreMostGone(Keys(other), Keys(backup)));

    private static long Keys(StoredBackup backup) => backup.Manifest?.Files.Sum(file => file.Keys) ?? 0;
}
