using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>
/// Takes a backup, holds its predecessor if keys have disappeared, stores the backup, and then deletes old ones. The
/// hold is in the new manifest, so a Job that is killed never leaves a backup of the drop without the hold.
/// </summary>
internal static class BackupRun
{
    private static readonly TimeSpan s_retryInterval = TimeSpan.FromSeconds(1);

    public static async Task RunAsync(BackupSettings settings, BackupStore store)
    {
        var history = new BackupHistory(settings, await store.ListAsync());
        var earlierSamples = await KeySampler.ReadAsync(settings, store, history.Predecessor);
        var (taken, folder, sampled) = await TakeSnapshotsAsync(settings, earlierSamples);
        taken = taken with { SampleSha256 = await KeySampler.WriteAsync(folder, sampled.Samples.Items) };

        var (manifest, report, unrecordedDrop) = history.Append(taken, sampled.Lookups.Items, sampled.Lookups.Failure);
        var id = StoredBackup.NewId(manifest.Time, Guid.NewGuid());
        foreach (var hold in manifest.Holds.Where(hold => hold.Sequence == manifest.Sequence))
            JobPod.Log.Write("hold", $"{hold.Id} will be held, because {hold.Drop}");

        // If a later step fails, status still learns about the drop.
        LeaveReport(report);
        JobPod.Log.Write(
            "store", $"{Amounts.Count(manifest.Files.Count, "snapshot")} of one moment will be backup {id}");
        try
        {
            await RetentionRun.WriteWithRoomAsync(
                settings, store, () => store.AddAsync(id, manifest, folder), pending: new(id, manifest));
        }
        catch (DiagnosticException failure) when (unrecordedDrop is not null)
        {
            throw failure.With([.. failure.Diagnostics, unrecordedDrop]);
        }

        // The new backup is good, so the Job must not fail any more: it would be repeated, and fill the backup storage
        // even faster.
        var foreign = "";
        await RetentionRun.TryAsync(async () =>
        {
            var time = TimeProvider.System.GetUtcNow();
            var stored = await ListAndLogUnreadableAsync(store);
            foreign = ForeignBackups.Note(stored, settings);
            history = new(settings, stored);
            report = history.Report(time);
            LeaveReport(report);
            var (_, retention) = await RetentionRun.DeleteExpiredAsync(settings, stored, store, taken: id);
            report = report with { Retention = retention };
            LeaveReport(report);
        });
        var unsampled = sampled.Samples.Failure is { } why
            ? $"; no names of keys were sampled, so the next backup only compares the numbers of keys: {why}"
            : "";
        Diagnostic?[] findings = [report.Retention?.ToDiagnostic(settings.Place), report.ToDiagnostic(settings.Place)];
        JobPod.Log.Write(
            LogLine.Done, $"backup {id} has {manifest.Contents()}{unsampled}{foreign}",
            [.. findings.OfType<Diagnostic>()]);
    }

    private static async Task<(BackupManifest Manifest, string Folder, KeySampler.Result Sampled)> TakeSnapshotsAsync(
        BackupSettings settings, KeySampler.Outcome<KeySample> earlierSamples)
    {
        var wait = new Wait("a consistent snapshot", settings.Timeout, s_retryInterval, TimeProvider.System);
        var pauses = new Queue<TimeSpan>(ConsistentSnapshotPlanner.Pauses);
        var reportedReason = "";
        while (true)
        {
            string why;
            try
            {
                await using var attempt = new SnapshotAttempt(settings, BackupConnection.OptionsForBackup);
                var plan = await attempt.PlanAsync();
                var folder = BackupCommand.Scratch("snapshots");
                if (plan.Obstacles is [])
                {
                    RefuseUnfinishedRestore(settings);
                    var masters = plan.Shards.Select(shard => shard.Master).ToList();
                    var sampled = await KeySampler.RunAsync(settings, masters, earlierSamples);
                    TimeSpan? pause = pauses.Dequeue();
                    if (masters.Count == 1)
                        pause = null;
                    var sources = string.Join(", ", plan.Shards.Select(shard => shard.Source.Server));
                    JobPod.Log.Write("cut", pause is { TotalMilliseconds: var ms }
                        ? $"writes pause for {ms} ms, and snapshots come from {sources}"
                        : $"the snapshot comes from {sources}");
                    return (await attempt.TakeAsync(plan.Shards, pause, folder), folder, sampled);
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
                throw new DiagnosticException(SharedErrors.NoConsistentSnapshot.At(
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
        var summary = JobPod.Files.Read(JobPod.PathOf($"{RestoreSecret.Folder}/{RestoreSecret.UnfinishedEntry}"));
        if (!string.IsNullOrEmpty(summary))
            throw new DiagnosticException(RestoreSecret.Unfinished(settings.Deployment, summary));
    }

    private static async Task<IReadOnlyList<StoredBackup>> ListAndLogUnreadableAsync(BackupStore store)
    {
        var stored = await store.ListAsync();
        foreach (var backup in stored.Where(backup => backup.IsUnreadable))
            JobPod.Log.Write("keep", $"{backup.Id} is kept, because {backup.UnreadableReason}");
        return stored;
    }
}
