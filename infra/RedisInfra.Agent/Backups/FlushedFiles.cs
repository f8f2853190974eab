using RedisInfra.Agent.Errors;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>Receives AOFs that end before a flush, and turns them into the RDB files of a restore.</summary>
internal static class FlushedFiles
{
    public static async Task<RestoreFiles> PrepareAsync(BackupSettings settings, TemporaryServer server)
    {
        var request = settings.Restore!;
        await ReceiveAsync(settings);
        List<BackupFile> files = [];
        foreach (var (index, file) in request.Flushed.Index())
        {
            JobPod.Log.Write("replay", $"replaying file {index + 1} of {request.Flushed.Count}");
            var errors = await ReplayAsync(server, index, file);
            if (errors > 0 && file.Slots is null)
            {
                throw new DiagnosticException(AgentErrors.FileDoesNotLoad.At(
                    file.Name, $"{Amounts.Count(errors, "command")} of the AOF failed, so its keys would be wrong.",
                    remedy: "Restore a backup instead."));
            }

            // Outside of a cluster, the commands of an atomic migration fail, and leave the keys that have moved away.
            // Otherwise the slots don't matter, and they may have changed in the second after the flush.
            files.Add(errors > 0 ? file : file with { Slots = null });
        }

        return new(Backup: null, Stored: [], files);
    }

    /// <summary>All files come first, so that the Job no longer needs the command that sends them.</summary>
    private static async Task ReceiveAsync(BackupSettings settings)
    {
        try
        {
            await using var tunnel = await JobTunnel.AcceptAsync(settings.Restore!.TokenDigest, "waiting for the AOF");
            JobPod.Log.Write("receive", "receiving the AOF");
            foreach (var (index, file) in settings.Restore.Flushed.Index())
            {
                await using var copy = File.Create(RestoreFiles.PathOf(index));
                await StreamCopy.ExactlyAsync(tunnel, copy, file.Bytes, _ => { }, CancellationToken.None);
            }

            await tunnel.WriteAsync(new byte[1]);
        }
        catch (Exception exception) when (exception is IOException or OperationCanceledException)
        {
            throw new DiagnosticException(SharedErrors.FileDamaged.At(
                settings.Deployment, $"The Job hasn't got the whole AOF: {exception.Message.TrimEnd('.')}.",
                remedy: "Run the same command again."));
        }
    }

    private static async Task<long> ReplayAsync(TemporaryServer server, int index, BackupFile file)
    {
        try
        {
            return await server.ConvertAofAsync(RestoreFiles.PathOf(index));
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            throw new DiagnosticException(AgentErrors.FileDoesNotLoad.At(
                file.Name, $"The temporary server couldn't replay the AOF: {exception.Message.TrimEnd('.')}.",
                remedy: "Restore a backup instead."));
        }
    }
}
