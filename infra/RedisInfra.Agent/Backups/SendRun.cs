using System.Text;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>The Job's side of a <see cref="BackupTransfer"/>. It needs room for one file at a time.</summary>
internal static class SendRun
{
    /// <param name="digest">The digest of the secret that only the command which started this Job knows.</param>
    /// <param name="id">Null for the newest backup of the deployment.</param>
    public static async Task RunAsync(BackupStore store, string digest, string? id)
    {
        var (backup, drop) = await store.ChooseAsync(id);
        store.RequireRoom(backup.Manifest!.Files.Max(file => file.Bytes));
        try
        {
            await using var tunnel = await JobTunnel.AcceptAsync(digest, "downloading");
            await tunnel.WriteAsync(Encoding.UTF8.GetBytes($"{Document.Write(backup)}\n"));
            foreach (var file in backup.Manifest.Files)
                await SendAsync(store, backup, file, tunnel);
            // The pod must not end while bytes are still in the tunnel.
            await tunnel.ReadExactlyAsync(new byte[1]);
        }
        catch (Exception exception) when (exception is IOException or OperationCanceledException)
        {
            throw BackupTransfer.Failure(backup.Id, exception.Message.TrimEnd('.'));
        }

        JobPod.Log.Write(
            LogLine.Done, $"backup {backup.Id} has {backup.Manifest.Contents()}", drop is null ? null : [drop]);
    }

    private static async Task SendAsync(BackupStore store, StoredBackup backup, BackupFile file, Stream tunnel)
    {
        var path = await store.DownloadAsync(backup, file.Name, BackupLayout.Loaded);
        await using var content = File.OpenRead(path);
        File.Delete(path);
        // With a shorter file, the receiving command would wait for bytes that never come.
        if (content.Length != file.Bytes)
            throw new IOException($"{file.Name} has changed since it was stored");
        await content.CopyToAsync(tunnel);
    }
}
