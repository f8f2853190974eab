using RedisInfra.Contract.Backups;

namespace RedisInfra.Components;

/// <summary>The alerts of backups. Their metrics come from kube-state-metrics.</summary>
internal static class BackupAlerts
{
    /// <param name="names">The CronJobs that take the backups.</param>
    /// <param name="args">The declared backups, with the schedules of the CronJobs.</param>
    public static MonitoringSpec Create(IReadOnlyList<string> names, RedisBackupArgs args) =>
        new(Sources: [], ns => [.. names.SelectMany(name => Alerts(ns, name, args))]);

    private static IEnumerable<AlertRule> Alerts(string ns, string name, RedisBackupArgs args)
    {
        var test = BackupLayout.TestOf(name);
        var hold = BackupLayout.HoldCheckOf(name);
        AlertRule[] rules =
        [
            new(
                "RedisBackupOverdue", Overdue(name, args.Schedule), "5m", AlertSeverity.Warning,
                $"{name} hasn't succeeded for two of its intervals, or its schedule starts no Jobs",
                "Data since the last backup can't be restored. redisinfra backup run tries now, and says why it "
                    + "fails."),
            new(
                "RedisKeysDropped", $"{LastJobFailed(ns, hold)} or {LastScheduleFailed(ns, hold)}", "10m",
                AlertSeverity.Warning, $"Keys have disappeared between two backups of {name}",
                "The last backup before the drop is held until it is released. redisinfra status says what is gone. "
                    + "This alert also fires if the target can't be read."),
            new(
                "RedisRestoreTestFailed", LastJobFailed(ns, test), "0m",
                AlertSeverity.Warning, $"The last test restore of {name} has failed",
                "That backup may not be restorable. redisinfra status says why, and redisinfra backup list shows which "
                    + "backups have passed."),
            new(
                "RedisRestoreTestOverdue", Overdue(test, args.TestSchedule), "5m", AlertSeverity.Warning,
                $"{test} hasn't succeeded for two of its intervals, or its schedule starts no Jobs",
                "Nobody knows whether the backups restore. redisinfra backup verify tests the newest one now."),
            new(
                "RedisBackupSuspended",
                $"kube_cronjob_spec_suspend{{namespace=\"{ns}\",cronjob=~\"{name}|{test}|{hold}\"}} == 1", "15m",
                AlertSeverity.Warning, "The CronJob {{ $labels.cronjob }} is suspended",
                "It starts no Jobs. redisinfra up resumes it."),
            new(
                "RedisBackupNotWatched", $"absent(kube_cronjob_created{Series(ns, name)})", "30m",
                AlertSeverity.Warning, $"Prometheus has no metrics of the CronJob {name}",
                "No other alert about backups can fire. Either the CronJob was deleted, or kube-state-metrics is "
                    + "missing."),
        ];

        // Without this label, Alertmanager would take the alerts of two pools for one.
        return rules.Select(rule => rule with { Labels = rule.Labels.Add("backup", name) });

        // A Job that is started by hand counts as a success, so the schedule itself is watched, too. It gets one more
        // interval, because a long Job delays the next one.
        string Overdue(string cronJob, string schedule)
        {
            var seconds = CronSchedule.OverdueSeconds(schedule);
            var created = $"max(kube_cronjob_created{Series(ns, cronJob)})";
            var scheduled = $"max(kube_cronjob_status_last_schedule_time{Series(ns, cronJob)})";
            return $"time() - ({LastSuccess(ns, cronJob)} or {created}) > {seconds} or "
                + $"time() - ({scheduled} or {created}) > {seconds * 3 / 2}";
        }
    }

    private static string LastJobFailed(string ns, string cronJob)
    {
        var jobs = $"{{namespace=\"{ns}\",job_name=~\"{cronJob}-[0-9a-f]+\"}}";
        var failed = $"kube_job_status_start_time{jobs} and on (job_name) "
            + $"kube_job_failed{jobs[..^1]},condition=\"true\"}} == 1";
        return $"max({failed}) > ({LastSuccess(ns, cronJob)} or vector(0))";
    }

    /// <summary>Only needs the CronJob, so it outlives the Jobs. A Job that waits or runs hasn't failed.</summary>
    private static string LastScheduleFailed(string ns, string cronJob) =>
        $"(max(kube_cronjob_status_last_schedule_time{Series(ns, cronJob)}) > ({LastSuccess(ns, cronJob)} or vector(0))"
        + $" unless max(kube_cronjob_status_active{Series(ns, cronJob)}) > 0)";

    private static string Series(string ns, string cronJob) => $"{{namespace=\"{ns}\",cronjob=\"{cronJob}\"}}";

    private static string LastSuccess(string ns, string cronJob) =>
        $"max(kube_cronjob_status_last_successful_time{Series(ns, cronJob)})";
}
