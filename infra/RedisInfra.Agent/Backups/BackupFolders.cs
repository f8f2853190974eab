using System.Text.Json.Nodes;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>
/// Reads the files that describe backups. Each file is read by its name, and never found by a listing: rclone lists a
/// folder that it may not read as an empty folder, which would look like the remains of a killed Job.
/// </summary>
/// <param name="target">The folder of the backups, as rclone names it.</param>
internal sealed class BackupFolders(string target, Rclone rclone)
{
    /// <summary>Enough for rclone's own retries. One file that never arrives must not stop a whole list.</summary>
    private static readonly TimeSpan s_readTimeout = TimeSpan.FromMinutes(1);

    /// <summary>The folders that have the name of a backup, oldest first.</summary>
    public async Task<IReadOnlyList<string>> ListIdsAsync()
    {
        const string what = "list the backups";
        var listing = await rclone.CallAsync(
            what, "operations/list",
            new { fs = target, remote = "", opt = new { dirsOnly = true, noModTime = true, noMimeType = true } },
            missing: new JsonObject());
        var names = (listing["list"]?.AsArray() ?? []).Select(entry => $"{entry!["Path"]}").ToList();
        if (names is [])
        {
            // This fails if the folder only seems empty.
            await rclone.CallAsync(
                what, "operations/stat",
                new { fs = target, remote = BackupManifest.FileName, opt = new { filesOnly = true } },
                missing: new JsonObject());
        }

        return [.. names.Where(name => StoredBackup.TimeOf(name) is not null).Distinct().Order(StringComparer.Ordinal)];
    }

    /// <summary>The files of a backup that exist, or may exist.</summary>
    public async Task<IReadOnlyList<StoredFile>> ReadAsync(string id)
    {
        var files = await Task.WhenAll(StoredBackup.FileNames.Select(name => ReadFileAsync($"{id}/{name}")));
        return [.. files.OfType<StoredFile>()];
    }

    /// <returns>Null if the backup storage says that there is no such file.</returns>
    public async Task<StoredFile?> ReadFileAsync(string path)
    {
        var name = Path.GetFileName(path);
        var scratch = JobPod.PathOf(BackupLayout.Scratch);
        var copy = $"read-{Guid.NewGuid():N}";
        using var deadline = new CancellationTokenSource(s_readTimeout);
        try
        {
            var limits = new { NoCheckDest = true, MaxTransfer = StoredFile.MaxBytes, CutoffMode = "CAUTIOUS" };
            var reply = await rclone.TryCallAsync(
                "operations/copyfile",
                new { srcFs = target, srcRemote = path, dstFs = scratch, dstRemote = copy, _config = limits },
                deadline.Token);
            if (reply.Result is not null)
                return new(name, await File.ReadAllTextAsync($"{scratch}/{copy}", deadline.Token));
            if (reply.IsMissing)
                return null;
            var isTooLarge = reply.Error.Contains("max transfer limit", StringComparison.Ordinal);
            return Failed(isTooLarge ? $"it is larger than {Amounts.Bytes(StoredFile.MaxBytes)}" : reply.Error);
        }
        catch (OperationCanceledException)
        {
            return Failed($"it didn't arrive within {Amounts.Time(s_readTimeout)}");
        }
        finally
        {
            File.Delete($"{scratch}/{copy}");
        }

        StoredFile Failed(string why) => new(name, "") { ReadFailure = why };
    }
}
