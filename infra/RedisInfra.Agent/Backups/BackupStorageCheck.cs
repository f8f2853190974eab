using RedisInfra.Model.Backups;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Agent.BackupCommand;

namespace RedisInfra.Agent;

/// <summary>Finds a wrong backup storage, credential or encryption key before any backup depends on it.</summary>
internal static class BackupStorageCheck
{
    public static async Task RunAsync(BackupSettings settings, BackupStore store)
    {
        var stored = await store.ListAsync();
        // One backup with a valid signature proves that the key is right, so a forged backup beside it doesn't stop
        // updates.
        var isKeyProved = stored.Any(backup => backup.Manifest is not null);
        var ofOtherKey = stored.Where(backup => backup.SignatureFault == SignatureFault.Wrong)
            .MaxBy(backup => StoredBackup.TimeOf(backup.Id));
        if (!isKeyProved && ofOtherKey?.SignatureRefusal(settings.Place) is { } refusal)
            throw new DiagnosticException(refusal);
        await store.TryWritingAsync();
        JobPod.Log.Write(LogLine.Done, $"backups can be stored in {settings.Place}");
    }
}
