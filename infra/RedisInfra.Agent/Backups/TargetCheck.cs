using RedisInfra.Model.Backups;

namespace RedisInfra.Agent;

/// <summary>Finds a wrong target, credential or key before any backup depends on it.</summary>
internal static class TargetCheck
{
    public static async Task RunAsync(BackupSettings settings, BackupStore store)
    {
        var newest = (await store.ListAsync())
            .Where(backup => backup.Manifest?.IsEncrypted == true && backup.Manifest.Deployment == settings.Deployment)
            .MaxBy(backup => backup.Manifest!.Time);
        if (settings.IsEncrypted && newest is not null)
            await store.TryKeyAsync(newest);
        await store.TryWritingAsync();
        Log.Write(LogLine.Done, $"backups can be stored in {settings.Place}");
    }
}
