using System.Text.Json.Nodes;
using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>The backups in a backup storage. A backup's manifest is written last and deleted first.</summary>
internal sealed class BackupStore(BackupSettings settings, Rclone rclone, JobKey? key)
{
    private const string Encrypted = "encrypted";

    /// <summary>How many backups are read at once. In a bucket, each file takes several round trips.</summary>
    private const int ParallelReads = 16;

    /// <summary>What rclone says about bytes that it has read and can't decrypt (backend/crypt/cipher.go).</summary>
    private static readonly string[] s_decryptionErrors =
        ["failed to authenticate decrypted block", "bad magic string", "too short to be encrypted", "truncated block"];

    private readonly BackupFolders _folders = new(settings.Target, rclone);

    /// <summary>One for all downloads, because its reserve follows from the space that was free before them.</summary>
    private readonly ScratchSpace _scratch = new(settings);

    /// <summary>Signs and verifies manifests and test results; null if no encryption key is declared.</summary>
    private BackupSigner? Signer => key?.Signer;

    /// <summary>
    /// All folders that have the name of a backup, oldest first. A backup that can't be read is marked as unreadable,
    /// and doesn't fail the list.
    /// </summary>
    public async Task<IReadOnlyList<StoredBackup>> ListAsync()
    {
        var ids = await _folders.ListIdsAsync();
        var stored = new StoredBackup[ids.Count];
        await Parallel.ForAsync(
            0, ids.Count, new ParallelOptions { MaxDegreeOfParallelism = ParallelReads },
            async (i, _) => stored[i] = StoredBackup.Parse(ids[i], await _folders.ReadAsync(ids[i]), Signer));
        return stored;
    }

    /// <summary>
    /// The backups from which a command chooses. If a usable backup is named, no other backup is read. Otherwise all
    /// are, so that a refusal can name the usable ones.
    /// </summary>
    /// <param name="id">The id of a backup; null or <see cref="RestoreRequest.Latest"/> for the newest one.</param>
    public async Task<IReadOnlyList<StoredBackup>> ListCandidatesAsync(string? id)
    {
        if (id is null || StoredBackup.TimeOf(id) is null)
            return await ListAsync();

        var named = StoredBackup.Parse(id, await _folders.ReadAsync(id), Signer);
        return named.Manifest is null ? await ListAsync() : [named];
    }

    /// <param name="id">Null for the newest backup of the deployment.</param>
    public async Task<BackupChoice> ChooseAsync(string? id) =>
        BackupChoice.Make(settings, await ListCandidatesAsync(id), id);

    /// <summary>
    /// Stores the files of a folder, and then the manifest. rclone compares sizes and checksums. After a failure, the
    /// files that have arrived are deleted, because they may be what fills the backup storage.
    /// </summary>
    public async Task AddAsync(string id, BackupManifest manifest, string folder)
    {
        try
        {
            await rclone.CallAsync(
                $"store backup {id}", "sync/copy",
                new { srcFs = folder, dstFs = $"{await RootAsync(manifest.IsEncrypted)}/{id}" });
            await WriteSignedAsync($"{id}/{BackupManifest.FileName}", manifest);
        }
        catch (UnreachableException)
        {
            await RetentionRun.TryAsync(() => DeleteAsync(id));
            throw;
        }
    }

    /// <summary>Stores a file, reads it, and deletes it again.</summary>
    public async Task TryWritingAsync()
    {
        var root = await RootAsync(settings.IsEncrypted);
        var name = $"check-{Guid.NewGuid():N}";
        await WriteAsync(root, name, settings.Deployment);
        try
        {
            // A list doesn't fail for credentials that may not read: it only marks all backups as unreadable.
            await rclone.CallAsync(
                $"read {name}", "operations/copyfile",
                new { srcFs = root, srcRemote = name, dstFs = BackupCommand.Scratch("json"), dstRemote = name });
        }
        finally
        {
            await rclone.CallAsync($"delete {name}", "operations/deletefile", new { fs = root, remote = name });
        }
    }

    /// <summary>Refuses downloads of so many bytes if the scratch volume has no room for them.</summary>
    public void RequireRoom(long bytes) => _scratch.Require(bytes);

    /// <summary>Copies a file to the scratch volume.</summary>
    /// <param name="backup">The file's backup; null for a plain file in the folder of the backup storage.</param>
    /// <param name="file">The file's name in the backup storage.</param>
    /// <param name="name">The name of the copy.</param>
    /// <returns>The path of the copy.</returns>
    public async Task<string> DownloadAsync(StoredBackup? backup, string file, string name)
    {
        var reply = await rclone.TryCallAsync(
            "operations/copyfile",
            new
            {
                srcFs = await RootAsync(backup?.Manifest!.IsEncrypted == true),
                srcRemote = PathOf(backup, file),
                dstFs = JobPod.PathOf(BackupLayout.Scratch),
                dstRemote = name,
                _config = new { IgnoreTimes = true },
            },
            CancellationToken.None);
        if (reply.Result is not null)
            return JobPod.PathOf($"{BackupLayout.Scratch}/{name}");

        // The signature of the manifest has shown that the key is right.
        if (s_decryptionErrors.Any(reply.Error.Contains))
        {
            throw new DiagnosticException(SharedErrors.FileDamaged.At(
                PathOf(backup, file), "The file has changed since it was encrypted.",
                remedy: "Choose another backup."));
        }

        throw rclone.Failure($"read {PathOf(backup, file)}", reply);
    }

    /// <summary>
    /// The size in bytes of the file that <see cref="DownloadAsync"/> would give; null if there is no such file.
    /// </summary>
    public async Task<long?> SizeAsync(StoredBackup? backup, string file)
    {
        var root = await RootAsync(backup?.Manifest!.IsEncrypted == true);
        var path = PathOf(backup, file);
        var reply = await rclone.CallAsync(
            $"find {path}", "operations/stat", new { fs = root, remote = path, opt = new { filesOnly = true } },
            missing: new JsonObject());
        return (long?)reply["item"]?["Size"];
    }

    public Task RecordTestAsync(string id, RestoreTest test) => WriteSignedAsync($"{id}/{RestoreTest.FileName}", test);

    public Task RecordReleaseAsync(string id, BackupRelease release) =>
        WriteSignedAsync($"{id}/{BackupRelease.FileName}", release);

    public async Task DeleteAsync(string id)
    {
        var what = $"delete backup {id}";
        var manifest = new { fs = settings.Target, remote = $"{id}/{BackupManifest.FileName}" };
        var reply = await rclone.TryCallAsync("operations/deletefile", manifest, CancellationToken.None);
        // A folder with the manifest's name is no manifest, and is deleted with the rest.
        var isFolder = reply.Error.Contains("is a directory", StringComparison.Ordinal);
        if (reply.Result is null && !reply.IsMissing && !isFolder)
            throw rclone.Failure(what, reply);
        await rclone.CallAsync(
            what, "operations/purge", new { fs = settings.Target, remote = id }, missing: new JsonObject());
    }

    private static string PathOf(StoredBackup? backup, string file) => backup is null ? file : $"{backup.Id}/{file}";

    private Task WriteSignedAsync<T>(string path, T content) where T : IDocument
    {
        var json = Document.WriteIndented(content);
        return WriteAsync(settings.Target, path, Signer?.Sign(path, json) ?? json);
    }

    private async Task WriteAsync(string root, string path, string text)
    {
        var folder = BackupCommand.Scratch("json");
        await File.WriteAllTextAsync($"{folder}/file", text);
        await rclone.CallAsync(
            $"store {path}", "operations/copyfile",
            new
            {
                srcFs = folder,
                srcRemote = "file",
                dstFs = root,
                dstRemote = path,
                _config = new { IgnoreTimes = true },
            });
    }

    /// <summary>The location of snapshots in the backup storage, as rclone names it.</summary>
    private async Task<string> RootAsync(bool isEncrypted)
    {
        if (!isEncrypted)
            return settings.Target;
        var password = key?.Text ?? throw JobKey.Missing(settings);

        // After each new definition, rclone derives its keys again, which is slow. It only needs one after a restart.
        var remotes = await rclone.CallAsync("list its remotes", "config/listremotes", new { });
        if (remotes["remotes"]?.AsArray().Any(name => $"{name}" == Encrypted) == true)
            return $"{Encrypted}:";

        await rclone.CallAsync(
            "set the key", "config/create",
            new
            {
                name = Encrypted,
                type = "crypt",
                parameters = new { remote = settings.Target, password, filename_encryption = "off" },
                opt = new { obscure = true, noOutput = true },
            });
        return $"{Encrypted}:";
    }
}
