using System.Text.Json.Nodes;
using RedisInfra.Model.Backups;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Agent;

/// <summary>The backups in a target. The manifest is written last and deleted first.</summary>
internal sealed class BackupStore(BackupSettings settings, Rclone rclone)
{
    private const string Encrypted = "encrypted";

    /// <summary>A small file among encrypted ones, with which a key can be tried.</summary>
    private const string KeyCheck = "key-check";

    /// <summary>All folders that have the name of a backup.</summary>
    public async Task<IReadOnlyList<StoredBackup>> ListAsync()
    {
        const string what = "the backups should be listed";
        var listing = await rclone.CallAsync(
            what, "operations/list",
            new
            {
                fs = settings.Target,
                remote = "",
                opt = new { recurse = true, noModTime = true, noMimeType = true },
                _config = new { MaxDepth = 2 },
            },
            missing: new JsonObject());
        var paths = (listing["list"]?.AsArray() ?? []).Select(entry => $"{entry!["Path"]}").ToHashSet();
        var ids = paths.Select(path => path.Split('/')[0]).Distinct().Where(id => StoredBackup.TimeOf(id) is not null)
            .ToList();
        if (ids is [])
            return [];

        var copy = BackupCommand.Scratch("list");
        string[] wanted = [$"/*/{BackupManifest.FileName}", $"/*/{RestoreTest.FileName}"];
        await rclone.CallAsync(
            what, "sync/copy", new { srcFs = settings.Target, dstFs = copy, _filter = new { IncludeRule = wanted } });
        return [.. ids.Select(Read)];

        StoredBackup Read(string id)
        {
            var (manifest, test) = ($"{id}/{BackupManifest.FileName}", $"{id}/{RestoreTest.FileName}");
            var backup = new StoredBackup(
                id, Json<BackupManifest>(manifest) is { Format: BackupManifest.CurrentFormat } known ? known : null,
                Json<RestoreTest>(test));
            return backup with
            {
                IsUnreadable = (backup.Manifest is null && paths.Contains(manifest))
                    || (backup.Test is null && paths.Contains(test)),
            };
        }

        T? Json<T>(string path) where T : class => BackupJson.Read<T>(Pod.Read($"{copy}/{path}") ?? "");
    }

    /// <summary>A backup whose manifest can be read.</summary>
    /// <param name="id">Null for the newest one of the deployment.</param>
    public async Task<StoredBackup> FindAsync(string? id)
    {
        // A newest one that can't be read must not be passed over.
        var backup = (await ListAsync())
            .Where(one => id is not null ? one.Id == id
                : one.Manifest is null ? one.IsUnreadable : one.Manifest.Deployment == settings.Deployment)
            .MaxBy(one => one.Manifest?.Time ?? StoredBackup.TimeOf(one.Id));
        return backup is { Manifest: not null } ? backup : throw new DiagnosticException(new Diagnostic(
            "RI7004", settings.Place, $"{id ?? $"the newest backup of {settings.Deployment}"} should be read",
            backup?.IsUnreadable == true ? $"the manifest of {backup.Id} can't be read" : "there is no such backup",
            "Check the target, or take a backup"));
    }

    /// <summary>Stores the files of a folder, and then the manifest. rclone compares sizes and checksums.</summary>
    public async Task AddAsync(string id, BackupManifest manifest, string folder)
    {
        if (manifest.IsEncrypted)
            await File.WriteAllTextAsync($"{folder}/{KeyCheck}", id);
        await rclone.CallAsync(
            $"backup {id} should be stored", "sync/copy",
            new { srcFs = folder, dstFs = $"{await RootAsync(manifest.IsEncrypted)}/{id}" });
        await WriteAsync(settings.Target, $"{id}/{BackupManifest.FileName}", manifest);
    }

    /// <summary>Fails unless the key opens this encrypted backup.</summary>
    public async Task TryKeyAsync(StoredBackup backup)
    {
        try
        {
            await DownloadAsync(backup, KeyCheck, KeyCheck);
        }
        catch (DiagnosticException failure) when (failure.Diagnostics is [{ Code: "RI7002" } finding])
        {
            throw new DiagnosticException(finding with
            {
                Code = "RI7003",
                What = $"the key should open backup {backup.Id}",
                Fix = "Use the key of these backups, or another folder for a new key",
            });
        }
    }

    /// <summary>Stores a file, and deletes it again.</summary>
    public async Task TryWritingAsync()
    {
        var (root, name) = (await RootAsync(settings.IsEncrypted), $"check-{Guid.NewGuid():N}");
        await WriteAsync(root, name, settings.Deployment);
        await rclone.CallAsync($"{name} should be deleted", "operations/deletefile", new { fs = root, remote = name });
    }

    /// <summary>Copies a file to the scratch volume.</summary>
    /// <param name="backup">Its backup; null for a plain file in the target's folder.</param>
    /// <param name="file">Its name there.</param>
    /// <param name="name">The name of the copy.</param>
    /// <returns>The path of the copy.</returns>
    public async Task<string> DownloadAsync(StoredBackup? backup, string file, string name)
    {
        await rclone.CallAsync(
            $"{PathOf(backup, file)} should be read", "operations/copyfile",
            new
            {
                srcFs = await RootAsync(backup?.Manifest!.IsEncrypted == true),
                srcRemote = PathOf(backup, file),
                dstFs = Pod.PathOf(BackupLayout.Scratch),
                dstRemote = name,
                _config = new { IgnoreTimes = true },
            });
        return Pod.PathOf($"{BackupLayout.Scratch}/{name}");
    }

    /// <summary>The bytes that <see cref="DownloadAsync"/> would give; null if there is no such file.</summary>
    public async Task<long?> SizeAsync(StoredBackup? backup, string file) => (long?)(await rclone.CallAsync(
        $"{PathOf(backup, file)} should be found", "operations/stat",
        new
        {
            fs = await RootAsync(backup?.Manifest!.IsEncrypted == true),
            remote = PathOf(backup, file),
            opt = new { filesOnly = true },
        },
        missing: new JsonObject()))["item"]?["Size"];

    public Task NoteAsync(string id, RestoreTest test) =>
        WriteAsync(settings.Target, $"{id}/{RestoreTest.FileName}", test);

    public async Task DeleteAsync(string id)
    {
        var what = $"backup {id} should be deleted";
        await rclone.CallAsync(
            what, "operations/deletefile", new { fs = settings.Target, remote = $"{id}/{BackupManifest.FileName}" },
            missing: new JsonObject());
        await rclone.CallAsync(
            what, "operations/purge", new { fs = settings.Target, remote = id }, missing: new JsonObject());
    }

    private static string PathOf(StoredBackup? backup, string file) => backup is null ? file : $"{backup.Id}/{file}";

    private async Task WriteAsync<T>(string root, string path, T content)
    {
        var folder = BackupCommand.Scratch("json");
        await File.WriteAllTextAsync($"{folder}/file", BackupJson.Write(content));
        await rclone.CallAsync(
            $"{path} should be stored", "operations/copyfile",
            new
            {
                srcFs = folder,
                srcRemote = "file",
                dstFs = root,
                dstRemote = path,
                _config = new { IgnoreTimes = true },
            });
    }

    /// <summary>The target for snapshots, as rclone names it.</summary>
    private async Task<string> RootAsync(bool isEncrypted)
    {
        if (!isEncrypted)
            return settings.Target;
        // Files and kubectl add a line break that nobody means to be part of the key.
        if (Pod.Read(Pod.PathOf(BackupLayout.Key))?.TrimEnd('\r', '\n') is not [_, ..] key)
        {
            throw new DiagnosticException(new Diagnostic(
                "RI7003", settings.Place, "encrypted backups need a key", "the pod has none, or an empty one",
                "Declare the Secret with the key"));
        }

        await rclone.CallAsync(
            "the key should be set", "config/create",
            new
            {
                name = Encrypted,
                type = "crypt",
                parameters = new { remote = settings.Target, password = key, filename_encryption = "off" },
                opt = new { obscure = true, noOutput = true },
            });
        return $"{Encrypted}:";
    }
}
