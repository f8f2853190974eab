using RedisInfra.Model.Backups;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;
using static RedisInfra.Agent.BackupCommand;

namespace RedisInfra.Agent;

/// <summary>Takes a backup, stores it, and only then deletes old ones.</summary>
internal static class BackupRun
{
    private static readonly TimeSpan s_tryAgain = TimeSpan.FromSeconds(1);

    public static async Task RunAsync(BackupSettings settings, BackupStore store)
    {
        var (manifest, folder) = await CutAsync(settings);
        var id = StoredBackup.NewId(manifest.Time, Guid.NewGuid());
        JobPod.Log.Write(
            "store", $"{Amounts.Count(manifest.Files.Count, "snapshot")} of one moment will be backup {id}");
        await store.AddAsync(id, manifest, folder);
        try
        {
            await DeleteExpiredAsync(settings, store, new(id, manifest));
        }
        catch (DiagnosticException failure)
        {
            // The backup is good. A Job that failed would be repeated, and fill the target even faster.
            JobPod.Log.Write("keep", failure.Message);
        }

        JobPod.Log.Write(LogLine.Done, $"backup {id} has {manifest.Contents()}");
    }

    private static async Task<(BackupManifest Manifest, string Folder)> CutAsync(BackupSettings settings)
    {
        var wait = new Wait("a consistent snapshot", settings.Timeout, s_tryAgain, TimeProvider.System);
        var pauses = new Queue<TimeSpan>(ConsistentSnapshotPlanner.Pauses);
        var last = "";
        while (true)
        {
            string why;
            try
            {
                await using var cut = new SnapshotAttempt(settings);
                var (plan, folder) = (await cut.PlanAsync(), BackupCommand.Scratch("snapshots"));
                if (plan.Obstacles is [])
                {
                    // Half of the keys would become the newest backup, and retention could delete the whole one.
                    if (plan.Shards.FirstOrDefault(shard => shard.Master.Restore != "")?.Master is { } master)
                        throw new DiagnosticException(RestorePlanner.Unfinished($"{master.Server}", master.Restore));
                    var sources = plan.Shards.Select(shard => shard.Source.Server);
                    JobPod.Log.Write("cut", $"writes pause for {pauses.Peek().TotalMilliseconds} ms, "
                        + $"and snapshots come from {string.Join(", ", sources)}");
                    return (await cut.TakeAsync(plan.Shards, pauses.Dequeue(), folder), folder);
                }

                why = string.Join("; ", plan.Obstacles);
            }
            catch (Exception exception)
                when (Supervisor.IsExpected(exception) || exception is OperationCanceledException)
            {
                why = exception.Message;
            }

            if (why != last)
                JobPod.Log.Write("wait", last = why);
            if (pauses.Count == 0 || !await wait.TryPauseAsync(CancellationToken.None))
            {
                throw new DiagnosticException(BackupErrors.NoConsistentSnapshot.At(
                    settings.Deployment,
                    $"The shards couldn't be saved as they are at one moment: {why.TrimEnd('.')}."));
            }
        }
    }

    private static async Task DeleteExpiredAsync(BackupSettings settings, BackupStore store, StoredBackup taken)
    {
        var stored = await store.ListAsync();
        foreach (var backup in stored.Where(backup => backup.IsUnreadable))
        {
            JobPod.Log.Write(
                "keep", $"the manifest or the test of {backup.Id} is damaged, or isn't signed with the key");
        }

        foreach (var id in settings.Keep.Expired(stored, taken))
        {
            JobPod.Log.Write("delete", $"no rule keeps {id}");
            await store.DeleteAsync(id);
        }
    }
}
