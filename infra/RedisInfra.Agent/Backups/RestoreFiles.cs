using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>The files of a restore, as they were found in the backup storage.</summary>
/// <param name="Backup">Their backup; null for plain files.</param>
/// <param name="Stored">All backups in the same folder; only the backup itself if it was named.</param>
/// <param name="All">The files. Plain files have only a name and a size.</param>
internal sealed record RestoreFiles(
    StoredBackup? Backup, IReadOnlyList<StoredBackup> Stored, IReadOnlyList<BackupFile> All)
{
    public static async Task<RestoreFiles> FindAsync(BackupSettings settings, BackupStore store)
    {
        var stored = settings.Restore!.Backup is null ? [] : await store.ListCandidatesAsync(settings.Restore.Backup);
        var backup = settings.Restore.Backup is null ? null : new RestorePlanner(settings).Choose(stored);
        if (backup is null && settings.IsEncrypted)
        {
            throw new DiagnosticException(SharedErrors.NotSigned.At(
                settings.Place, "An encryption key is declared, and plain files aren't signed.",
                cause: "Anybody who can write to the target may have created them.",
                remedy: "If you trust the files, remove restore.encryptionSecretName."));
        }

        List<BackupFile> files = [];
        List<Diagnostic> faults = [];
        foreach (var file in backup?.Manifest!.Files ?? settings.Restore.Files.Select(Plain))
        {
            var size = await store.SizeAsync(backup, file.Name);
            if (size is null)
                faults.Add(Damaged(backup, file, "it doesn't exist"));
            else if (backup is not null && size != file.Bytes)
                faults.Add(Damaged(backup, file, "its size has changed"));
            files.Add(file with { Bytes = size ?? 0 });
        }

        if (faults.Count > 0)
            throw new DiagnosticException(faults);
        return new(backup, stored, files);

        static BackupFile Plain(string name) => new(name, 0, "", 0);
    }

    /// <summary>The copy of a file on the scratch volume.</summary>
    public static string PathOf(int index) => JobPod.PathOf($"{BackupLayout.Scratch}/restored-{index}.rdb");

    /// <summary>Copies a file to the scratch volume, and verifies its checksum.</summary>
    public async Task DownloadAsync(BackupStore store, int index)
    {
        var file = All[index];
        store.RequireRoom(file.Bytes);
        JobPod.Log.Write("download", $"downloading file {index + 1} of {All.Count}, {Amounts.Bytes(file.Bytes)}");
        var path = await store.DownloadAsync(Backup, file.Name, Path.GetFileName(PathOf(index)));
        await using var copy = File.OpenRead(path);
        if (Backup is null && !SnapshotFormat.IsSnapshot(copy))
            throw new DiagnosticException(Damaged(Backup, file, "it isn't an RDB file, or it is compressed"));
        var isIntact = Backup is null ? SnapshotFormat.IsIntact(copy) : SnapshotFormat.Sha256(copy) == file.Sha256;
        if (!isIntact)
            throw new DiagnosticException(Damaged(Backup, file, "it is incomplete, or has a wrong checksum"));
    }

    private static Diagnostic Damaged(StoredBackup? backup, BackupFile file, string why) => SharedErrors.FileDamaged.At(
        backup is null ? file.Name : $"{backup.Id}/{file.Name}", $"The file can't be restored: {why}.",
        remedy: backup is null ? "Check its path, and upload it again." : "Choose another backup.");
}
