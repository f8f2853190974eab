using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Agent.Errors;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>Deletes backups, and reports and releases the held ones. <see cref="BackupHistory"/> decides.</summary>
internal static class RetentionRun
{
    /// <summary>Failed deletions may be slow, and must not use up the deadline of a Job whose backup is good.</summary>
    private static readonly TimeSpan s_failureTimeout = TimeSpan.FromMinutes(2);

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    /// <summary>The command that fails while a backup is held, which is what the alert watches.</summary>
    public static async Task CheckHoldsAsync(BackupSettings settings, BackupStore store)
    {
        var time = Now;
        var history = new BackupHistory(settings, await store.ListAsync());
        var report = history.Report(time);
        if (report.Held == 0 && history.FindUnread(time) is [.., var unread])
        {
            throw new DiagnosticException(SharedErrors.HoldCheckFailed.At(
                settings.Place, $"It isn't known whether backup {unread.Id} has recorded a drop of keys.",
                cause: $"Its {unread.UnreadableReason.TrimEnd('.')}."));
        }

        LeaveReport(report);
        if (report.ToDiagnostic(settings.Place) is { } drop)
            throw new DiagnosticException(drop);
        JobPod.Log.Write(LogLine.Done, "no backup is held");
    }

    /// <param name="id">Null for all held backups of the deployment.</param>
    public static async Task ReleaseAsync(BackupSettings settings, BackupStore store, string? id)
    {
        var held = new BackupHistory(settings, await store.ListAsync()).ChooseToRelease(id);
        await WriteWithRoomAsync(settings, store, async () =>
        {
            // Each attempt lists the folders again, because making room may have deleted witnesses.
            foreach (var (witness, release) in new BackupHistory(settings, await store.ListAsync()).PlanRelease(held))
                await store.RecordReleaseAsync(witness, release);
        });
        JobPod.Log.Write(LogLine.Done, held is [] ? "no backup is held" : $"released {Amounts.List(held)}");
    }

    /// <param name="isForced">Whether a protected backup is deleted, too.</param>
    public static async Task DeleteAsync(BackupSettings settings, BackupStore store, string id, bool isForced)
    {
        var stored = await store.ListAsync();
        var backup = stored.FirstOrDefault(folder => folder.Id == id)
            ?? throw new DiagnosticException(SharedErrors.NoUsableBackup.At(
                settings.Place, $"Backup {id} can't be deleted: there is no such backup.",
                remedy: "Find its id with redisinfra backup list."));
        var history = new BackupHistory(settings, stored) { Restored = ReadRestored() };
        var protection = history.FindProtection(backup, Now);
        if (protection is not null && !isForced)
        {
            throw new DiagnosticException(AgentErrors.BackupProtected.At(
                settings.Place, $"Backup {id} wasn't deleted: {protection}.",
                remedy: new BackupHolds(stored).AdviseOnDeletion(id)));
        }

        await store.DeleteAsync(id);

        // A hold outlives its backup, because it also keeps the good backups before that one.
        var report = new BackupHistory(settings, [.. stored.Where(folder => folder.Id != id)]).Report(Now);
        var although = protection is null ? "" : $", although {protection}";
        JobPod.Log.Write(
            LogLine.Done, $"deleted backup {id}{although}",
            report.ToDiagnostic(settings.Place) is { } drop ? [drop] : []);
    }

    /// <param name="origin">The fingerprint of an earlier key, or the identity of another Kubernetes cluster.</param>
    public static async Task DeleteForeignAsync(BackupSettings settings, BackupStore store, string origin)
    {
        var ids = ForeignBackups.ChooseToDelete(await store.ListAsync(), settings, origin);
        var (deleted, failure) = await DeleteEachAsync(store, ids, "deleting");
        if (failure is not null)
            throw failure;
        JobPod.Log.Write(LogLine.Done, $"deleted {Amounts.Count(deleted.Count, "backup")}");
    }

    /// <summary>Deletes what no rule keeps. A backup that can't be deleted doesn't keep the others.</summary>
    /// <param name="taken">The backup that this Job has just stored. It stays, even if others seem newer.</param>
    /// <param name="pending">The backup that needs the room.</param>
    /// <returns>The ids of the deleted backups, and what is left.</returns>
    public static async Task<(List<string> Deleted, RetentionReport? Left)> DeleteExpiredAsync(
        BackupSettings settings, IReadOnlyList<StoredBackup> stored, BackupStore store, string? taken = null,
        StoredBackup? pending = null)
    {
        var history = new BackupHistory(settings, stored) { Restored = ReadRestored(), Pending = pending };
        var expired = history.FindExpired(Now).Where(id => id != taken).ToList();
        var (deleted, failure) = await DeleteEachAsync(store, expired, "no rule keeps");
        var undeleted = expired.Count - deleted.Count;
        return (deleted, RetentionReport.Create(stored, undeleted, failure?.Diagnostics[0].Text));
    }

    /// <summary>
    /// Writes to the backup storage. If that fails, the storage may be full, so the backups that no rule keeps are
    /// deleted, and the write is tried again. Each kind of storage words that failure differently, so any failure
    /// counts: those backups would be deleted after a success, too.
    /// </summary>
    /// <param name="pending">The backup that is written; null for any other file.</param>
    public static async Task WriteWithRoomAsync(
        BackupSettings settings, BackupStore store, Func<Task> write, StoredBackup? pending = null)
    {
        if (await TryAsync(write) is not { } failure)
            return;

        BackupHistory? history = null;
        RetentionReport? left = null;
        List<string> deleted = [];
        var cleanupFailure = await TryAsync(async () =>
        {
            // Only a new listing may decide a deletion, because other Jobs may have held or deleted backups meanwhile.
            var stored = await store.ListAsync();
            (deleted, left) = await DeleteExpiredAsync(settings, stored, store, pending: pending);
            history = new(settings, [.. stored.ExceptBy(deleted, backup => backup.Id)]) { Pending = pending };
        });
        if (deleted is not [])
        {
            if (await TryAsync(write) is not { } secondFailure)
                return;
            failure = secondFailure;
        }

        if (left is { Undeleted: > 0 })
            throw new UnreachableException([.. failure.Diagnostics, left.ToDiagnostic(settings.Place)]);
        if (history is { Own: not [] })
            throw new UnreachableException([.. failure.Diagnostics, history.DescribeUsage(Now)]);
        throw new UnreachableException([.. failure.Diagnostics, .. cleanupFailure?.Diagnostics ?? []]);
    }

    /// <summary>Runs a step whose failure must not end the Job, whatever the backup storage or a server does.</summary>
    /// <returns>Its failure, which is also logged; null if it has succeeded.</returns>
    public static async Task<DiagnosticException?> TryAsync(Func<Task> step)
    {
        try
        {
            await step();
            return null;
        }
        catch (Exception exception)
            when (exception is DiagnosticException or OperationCanceledException || Supervisor.IsExpected(exception))
        {
            JobPod.Log.Write("warn", exception.Message);
            return exception as DiagnosticException
                ?? new(AgentErrors.TargetUnusable.At("backup", $"{exception.Message.TrimEnd('.')}."));
        }
    }

    /// <summary>This is read just before a deletion, because a restore may have begun during the Job.</summary>
    private static List<string> ReadRestored() =>
        JobPod.Files.Read(JobPod.PathOf(RestoreSecret.BackupPath)) is [_, ..] id ? [id] : [];

    private static async Task<(List<string> Deleted, DiagnosticException? FirstFailure)> DeleteEachAsync(
        BackupStore store, List<string> ids, string logPrefix)
    {
        var start = TimeProvider.System.GetTimestamp();
        List<string> deleted = [];
        DiagnosticException? firstFailure = null;
        foreach (var id in ids)
        {
            JobPod.Log.Write("delete", $"{logPrefix} {id}");
            if (await TryAsync(() => store.DeleteAsync(id)) is not { } failure)
            {
                deleted.Add(id);
                continue;
            }

            firstFailure ??= failure;
            if (TimeProvider.System.GetElapsedTime(start) > s_failureTimeout)
                break;
        }

        return (deleted, firstFailure);
    }
}
