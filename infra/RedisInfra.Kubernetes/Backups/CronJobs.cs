using k8s.Models;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Backups.History;

namespace RedisInfra.Kubernetes.Backups;

/// <summary>Reads the CronJobs of backups. Pure.</summary>
public static class CronJobs
{
    /// <summary>The annotation that Kubernetes gives the Jobs that a schedule starts.</summary>
    private const string ScheduledAt = "batch.kubernetes.io/cronjob-scheduled-timestamp";

    /// <param name="jobs">The Jobs of the CronJob. Other Jobs are ignored.</param>
    /// <param name="pods">The pods of these Jobs. Other pods are ignored.</param>
    public static JobHistory HistoryOf(V1CronJob cronJob, IEnumerable<V1Job> jobs, IEnumerable<V1Pod> pods)
    {
        var ownJobs = jobs.Where(job => job.HasOwner(cronJob.Uid())).ToList();
        _ = long.TryParse(cronJob.GetAnnotation(BackupLayout.OverdueAfter), out var overdueSeconds);
        DateTimeOffset? createdAt = cronJob.CreationTimestamp();

        // The CronJob only notices the success of a Job a moment later.
        var lastSuccess = ownJobs.Select(job => job.Status?.CompletionTime)
            .Append(cronJob.Status?.LastSuccessfulTime).Append(FirstBackupOf(cronJob)).Max();
        var failed = ownJobs.Where(job => HasFailed(job, pods)).MaxBy(job => job.Status?.StartTime);
        var lastFailure = failed?.Status?.StartTime;

        // A Job starts later than scheduled if the Job before it was still running.
        var lastScheduled = ownJobs.Where(job => job.GetAnnotation(ScheduledAt) is not null)
            .Select(job => job.CreationTimestamp()).Append(cronJob.Status?.LastScheduleTime).Max();
        var ownPods = pods.Where(pod => ownJobs.Any(job => pod.HasOwner(job.Uid())));
        return new(cronJob.Name(), createdAt ?? default, TimeSpan.FromSeconds(overdueSeconds), lastSuccess, lastFailure)
        {
            LastScheduled = lastScheduled,
            FailureReason = failed is null ? "" : ReasonOf(failed, pods),
            LastFinishedSchedule = cronJob.Status?.Active is { Count: > 0 } ? null : cronJob.Status?.LastScheduleTime,
            Holds = ownPods.Select(pod => TerminationMessageOf(pod)?.Holds).MaxBy(report => report?.Time),
        };
    }

    private static DateTime? FirstBackupOf(V1CronJob cronJob) =>
        DateTimeOffset.TryParse(cronJob.GetAnnotation(BackupLayout.FirstBackup), out var at) ? at.UtcDateTime : null;

    /// <summary>The agent's termination message, or else what Kubernetes says about the Job.</summary>
    private static string ReasonOf(V1Job job, IEnumerable<V1Pod> pods)
    {
        var lastPod = pods.Where(pod => pod.HasOwner(job.Uid())).MaxBy(pod => pod.CreationTimestamp());
        if (TerminationMessageOf(lastPod) is { IsLast: true } lastLine)
            return lastLine.Reason;
        if (EndOfAgent(lastPod)?.Reason == "OOMKilled")
            return "Its agent ran out of memory.";

        var message = lastPod?.Status?.Message ?? job.Condition("Failed")?.Message;
        return string.IsNullOrWhiteSpace(message) ? "" : $"{message.TrimEnd('.', ' ')}.";
    }

    private static V1ContainerStateTerminated? EndOfAgent(V1Pod? pod) =>
        pod?.Status?.ContainerStatuses?.FirstOrDefault(status => status.Name == PodLayout.Agent)?.State?.Terminated;

    private static LogLine? TerminationMessageOf(V1Pod? pod) =>
        Document.Read<LogLine>(EndOfAgent(pod)?.Message).Value;

    private static bool HasFailed(V1Job job, IEnumerable<V1Pod> pods)
    {
        // A command reports the failure of its pod a moment before the Job notices it.
        var failedPods = pods.Count(pod => pod.HasOwner(job.Uid()) && EndOfAgent(pod) is { ExitCode: not 0 });
        var hasNoRetryLeft = failedPods > job.Spec?.BackoffLimit;
        return hasNoRetryLeft || job.Condition("Failed") is not null || job.Condition("FailureTarget") is not null;
    }
}
