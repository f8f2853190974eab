using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>Finds a wrong backup storage, credential or encryption key before any backup depends on it.</summary>
internal static class BackupStorageCheck
{
    public static async Task RunAsync(BackupSettings settings, BackupStore store)
    {
        var stored = await store.ListAsync();
        if (settings.CheckFirstKey(stored) is { } refusal)
            throw new DiagnosticException(refusal);
        await RetentionRun.WriteWithRoomAsync(settings, store, store.TryWritingAsync);
        var foreign = ForeignBackups.Note(stored, settings);
        var earlier = new BackupHistory(settings, stored).DescribeEarlierBackups();
        JobPod.Log.Write(
            LogLine.Done, $"backups can be stored in {settings.Place}{foreign}", earlier is null ? null : [earlier]);
    }
}
