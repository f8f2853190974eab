using System.Globalization;
using System.Text.Json.Nodes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Backups;

namespace RedisInfra.Kubernetes.Backups;

/// <summary>Reads the CronJobs of backups. Pure.</summary>
public static class CronJobs
{
    /// <summary>The history of a CronJob.</summary>
    /// <param name="cronJob">The CronJob.</param>
    /// <param name="jobs">Jobs, among which are its own.</param>
    public static JobHistory HistoryOf(JsonObject cronJob, IEnumerable<JsonObject> jobs)
    {
        var own = jobs.Where(job => job.IsOwnedBy(cronJob.Uid())).ToList();
        _ = long.TryParse(cronJob.At("metadata", "annotations", BackupLayout.OverdueAfter).Text(), out var overdue);
        return new(
            cronJob.Name(), Time(cronJob.At("metadata", "creationTimestamp")) ?? default, TimeSpan.FromSeconds(overdue),
            // The CronJob notices a Job's success a moment later.
            own.Select(job => job.At("status", "completionTime")).Append(cronJob.At("status", "lastSuccessfulTime"))
                .Max(Time),
            own.Where(job => job.Condition("Failed") is not null || job.Condition("FailureTarget") is not null)
                .Max(job => Time(job.At("status", "startTime"))));
    }

    private static DateTimeOffset? Time(JsonNode? value) =>
        DateTimeOffset.TryParse(value.Text(), CultureInfo.InvariantCulture, out var time) ? time : null;
}
