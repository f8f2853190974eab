using k8s.Models;
using RedisInfra.Model.Backups;

namespace RedisInfra.Kubernetes.Backups;

/// <summary>Reads the CronJobs of backups. Pure.</summary>
public static class CronJobs
{
    /// <summary>The annotation that Kubernetes gives the Jobs that a schedule starts.</summary>
    private const string ScheduledAt = "batch.kubernetes.io/cronjob-scheduled-timestamp";

    /// <param name="jobs">The Jobs of the CronJob. Other Jobs are ignored.</param>
    public static JobHistory HistoryOf(V1CronJob cronJob, IEnumerable<V1Job> jobs)
    {
        var ownJobs = jobs.Where(job => job.HasOwner(cronJob.Uid())).ToList();
        _ = long.TryParse(cronJob.GetAnnotation(BackupLayout.OverdueAfter), out var overdueSeconds);
        DateTimeOffset? createdAt = cronJob.CreationTimestamp();

        // The CronJob only notices the success of a Job a moment later.
        var lastSuccess = ownJobs.Select(job => job.Status?.CompletionTime)
            .Append(cronJob.Status?.LastSuccessfulTime).Max();
        var lastFailure = ownJobs.Where(HasFailed).Max(job => job.Status?.StartTime);

        // A Job starts later than scheduled if the Job before it was still running.
        var lastScheduled = ownJobs.Where(job => job.GetAnnotation(ScheduledAt) is not null)
            .Select(job => job.CreationTimestamp()).Append(cronJob.Status?.LastScheduleTime).Max();
        return new(cronJob.Name(), createdAt ?? default, TimeSpan.FromSeconds(overdueSeconds), lastSuccess, lastFailure)
        {
            LastScheduled = lastScheduled,
        };
    }

    private static bool HasFailed(V1Job job) =>
        job.Condition("Failed") is not null || job.Condition("FailureTarget") is not null;
}
