using RedisInfra.Model.Backups;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using static RedisInfra.Agent.BackupCommand;

namespace RedisInfra.Agent;

/// <summary>A test restore: a temporary server loads each file of a backup, one after another.</summary>
internal static class TestRun
{
    /// <param name="id">Null for the newest backup of the deployment.</param>
    public static async Task RunAsync(BackupSettings settings, BackupStore store, string? id)
    {
        var backup = await store.FindAsync(id);
        var manifest = backup.Manifest!;
        List<string> failures = [];
        foreach (var file in manifest.Files)
        {
            JobPod.Log.Write("load", $"{backup.Id}/{file.Name} should have {Amounts.Count(file.Keys, "key")}");
            if (await FailureAsync(store, backup, file) is { } failure)
                failures.Add(failure);
        }

        var summary = failures is [] ? manifest.Contents() : string.Join("; ", failures);
        await store.RecordTestAsync(backup.Id, new(TimeProvider.System.GetUtcNow(), failures is [], summary));
        if (failures is not [])
        {
            throw new DiagnosticException(BackupErrors.TestRestoreFailed.At(
                settings.Place, $"The test restore of backup {backup.Id} has failed: {summary}."));
        }

        JobPod.Log.Write(LogLine.Done, $"backup {backup.Id} restores {summary}");
    }

    private static async Task<string?> FailureAsync(BackupStore store, StoredBackup backup, BackupFile file)
    {
        try
        {
            var path = await store.DownloadAsync(backup, file.Name, "tested.rdb");
            await using var downloaded = new FileStream(
                path, new FileStreamOptions { Options = FileOptions.DeleteOnClose });
            if (SnapshotFormat.Sha256(downloaded) != file.Sha256)
                return $"{file.Name} has changed since it was stored";
            await using var server = await TemporaryServer.ConnectAsync();
            var keys = (await server.LoadAsync(path)).KeyCount;
            return keys >= file.Keys ? null : $"{file.Name} has {keys} of {Amounts.Count(file.Keys, "key")}";
        }
        catch (DiagnosticException failure)
        {
            return $"{file.Name} can't be read: {failure.Diagnostics[0].Text.TrimEnd('.')}";
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            return $"{file.Name} doesn't load ({exception.Message}). It needs {file.Server} or newer, "
                + $"{string.Concat(file.Modules.Select(module => $"module {module}, "))}"
                + $"and {Amounts.Bytes(file.UsedMemory)} of memory";
        }
    }
}
