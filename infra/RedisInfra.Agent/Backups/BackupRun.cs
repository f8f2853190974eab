using RedisInfra.Model.Backups;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;
using static RedisInfra.Agent.BackupCommand;

namespace RedisInfra.Agent;

/// <summary>Takes a backup, stores it, and only then deletes old ones.</summary>
internal static class BackupRun
{
    private static readonly TimeSpan s_retryInterval = TimeSpan.FromSeconds(1);

    public static async Task RunAsync(BackupSettings settings, BackupStore store)
    {
        var (manifest, folder) = await TakeSnapshotsAsync(settings);
        var id = StoredBackup.NewId(manifest.Time, Guid.NewGuid());
        JobPod.Log.Write(
            "store", $"{Amounts.Count(manifest.Files.Count, "snapshot")} of one moment will be backup {id}");
        await store.AddAsync(id, manifest, folder);
        var left = "";
        try
        {
            left = await DeleteExpiredAsync(settings, store, new(id, manifest));
        }
        catch (DiagnosticException failure)
        {
            // The new backup is good, so the Job must not fail: it would be repeated, and fill the backup storage even
            // faster.
            JobPod.Log.Write("keep", failure.Message);
        }

        JobPod.Log.Write(LogLine.Done, $"backup {id} has {manifest.Contents()}{left}");
    }

    private static async Task<(BackupManifest Manifest, string Folder)> TakeSnapshotsAsync(BackupSettings settings)
    {
        var wait = new Wait("a consistent snapshot", settings.Timeout, s_retryInterval, TimeProvider.System);
        var pauses = new Queue<TimeSpan>(ConsistentSnapshotPlanner.Pauses);
        var reportedReason = "";
        while (true)
        {
            string why;
            try
            {
                await using var attempt = new SnapshotAttempt(settings);
                var plan = await attempt.PlanAsync();
                var folder = BackupCommand.Scratch("snapshots");
                if (plan.Obstacles is [])
                {
                    RefuseUnfinishedRestore(settings);
                    var pause = pauses.Dequeue();
                    var sources = string.Join(", ", plan.Shards.Select(shard => shard.Source.Server));
                    JobPod.Log.Write(
                        "cut", $"writes pause for {pause.TotalMilliseconds} ms, and snapshots come from {sources}");
                    return (await attempt.TakeAsync(plan.Shards, pause, folder), folder);
                }

                why = Amounts.Clauses(plan.Obstacles);
            }
            catch (Exception exception)
                when (Supervisor.IsExpected(exception) || exception is OperationCanceledException)
            {
                why = exception.Message;
            }

            if (why != reportedReason)
                JobPod.Log.Write("wait", why);
            reportedReason = why;
            if (pauses.Count == 0 || !await wait.TryPauseAsync(CancellationToken.None))
            {
                throw new DiagnosticException(BackupErrors.NoConsistentSnapshot.At(
                    settings.Deployment,
                    $"The shards couldn't be saved as they are at one moment: {why.TrimEnd('.')}."));
            }
        }
    }

    /// <summary>
    /// Refuses a backup during an unfinished restore: a part of the keys would become the newest backup, and retention
    /// could delete a complete backup.
    /// </summary>
    private static void RefuseUnfinishedRestore(BackupSettings settings)
    {
        var summary = JobPod.Files.Read(JobPod.PathOf($"{UnfinishedRestore.Folder}/{UnfinishedRestore.Entry}"));
        if (!string.IsNullOrEmpty(summary))
            throw new DiagnosticException(UnfinishedRestore.Finding(settings.Deployment, summary));
    }

    /// <returns>The note about the backups that retention never deletes.</returns>
    private static async Task<string> DeleteExpiredAsync(BackupSettings settings, BackupStore store, StoredBackup taken)
    {
        var stored = await store.ListAsync();
        foreach (var backup in stored.Where(backup => backup.IsUnreadable))
            JobPod.Log.Write("keep", $"{backup.Id} is kept, because {backup.UnreadableReason}");

        foreach (var id in settings.Keep.Expired(stored, taken))
        {
            JobPod.Log.Write("delete", $"no rule keeps {id}");
            await store.DeleteAsync(id);
        }

        return LeftBackups.Note(stored, settings);
    }
}
