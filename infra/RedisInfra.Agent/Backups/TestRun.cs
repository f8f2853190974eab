using System.Net.Sockets;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Backups;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Model.Observation;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>A test restore: a temporary server loads each file of a backup, one after another.</summary>
internal static class TestRun
{
    /// <param name="settings">The deployment.</param>
    /// <param name="store">Its backups.</param>
    /// <param name="id">Null for the newest one of the deployment.</param>
    public static async Task RunAsync(BackupSettings settings, BackupStore store, string? id)
    {
        var backup = await store.FindAsync(id);
        var manifest = backup.Manifest!;
        List<string> failures = [];
        foreach (var file in manifest.Files)
        {
            Log.Write("load", $"{backup.Id}/{file.Name} should have {Amounts.Count(file.Keys, "key")}");
            if (await FailureAsync(store, backup, file) is { } failure)
                failures.Add(failure);
        }

        var summary = failures is [] ? manifest.Contents() : string.Join("; ", failures);
        await store.NoteAsync(backup.Id, new(TimeProvider.System.GetUtcNow(), failures is [], summary));
        if (failures is not [])
        {
            throw new DiagnosticException(new Diagnostic(
                "RI7005", settings.Place, $"backup {backup.Id} should restore", summary,
                "Don't rely on it until a test passes. Take a new backup, and test that"));
        }

        Log.Write(LogLine.Done, $"backup {backup.Id} restores {summary}");
    }

    private static async Task<string?> FailureAsync(BackupStore store, StoredBackup backup, BackupFile file)
    {
        var path = Pod.PathOf($"{BackupLayout.Scratch}/{BackupLayout.Loaded}");
        try
        {
            // A server that is still starting would load the file before it is checked.
            await using var server = await RespConnection.ConnectAsync(new()
            {
                Name = "the temporary server",
                Connect = async _ => new NetworkStream(await Sidecar.ConnectAsync(PodLayout.Socket), ownsSocket: true),
                ConnectTimeout = Sidecar.StartWithin,
                CommandTimeout = Retention.LongestRun,
            });
            await store.DownloadAsync(backup, file.Name, BackupLayout.Loaded);
            await using (var downloaded = File.OpenRead(path))
            {
                if (SnapshotFormat.Sha256(downloaded) != file.Sha256)
                    return $"{file.Name} has changed since it was stored";
            }

            await LoadModulesAsync(server);
            await server.ExecuteAsync(default, "DEBUG", "RELOAD", "NOSAVE");
            var keys = InfoText.Parse((await server.ExecuteAsync(default, "INFO", "keyspace")).Text).KeyCount;
            return keys >= file.Keys ? null : $"{file.Name} has {keys} of {Amounts.Count(file.Keys, "key")}";
        }
        catch (DiagnosticException failure)
        {
            return $"{file.Name} can't be read: {failure.Diagnostics[0].Why}";
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            return $"{file.Name} doesn't load ({exception.Message}). It needs {file.Server} or newer, "
                + $"{string.Concat(file.Modules.Select(module => $"module {module}, "))}"
                + $"and {Amounts.Bytes(file.UsedMemory)} of memory";
        }
        finally
        {
            File.Delete(path);
        }
    }

    /// <summary>Those of the image, as for every other server.</summary>
    private static async Task LoadModulesAsync(RespConnection server)
    {
        var id = InfoText.Parse((await server.ExecuteAsync(default, "INFO", "server")).Text).Number("process_id");
        var loaded = (await server.ExecuteAsync(default, "MODULE", "LIST")).Items.SelectMany(module => module.Items);
        var paths = Processes.ModulesOf((int)id).Except(loaded.Select(field => field.Text));
        await server.ExecuteManyAsync([.. paths.Select(path => RespCommand.Of("MODULE", "LOAD", path))]);
    }
}
