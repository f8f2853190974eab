using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Errors;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Backups.History;

/// <summary>What Kubernetes remembers of the CronJob that takes backups, or of the CronJob that tests them.</summary>
/// <param name="Created">When the CronJob was created.</param>
/// <param name="OverdueAfter">The time without a success after which something is wrong.</param>
/// <param name="LastSuccess">The end of the last Job that succeeded; null if none has.</param>
/// <param name="LastFailure">The start of the last Job that failed; null if none is known.</param>
public sealed record JobHistory(
    string Name, DateTimeOffset Created, TimeSpan OverdueAfter, DateTimeOffset? LastSuccess,
    DateTimeOffset? LastFailure)
{
    /// <summary>
    /// When the schedule last started a Job; null if it never has. A Job that was started by hand counts as a success,
    /// but not here.
    /// </summary>
    public DateTimeOffset? LastScheduled { get; init; }

    /// <summary>Why the last Job that failed has failed, as sentences; "" if that isn't known.</summary>
    public string FailureReason { get; init; } = "";

    /// <summary>
    /// When the last scheduled Job was due; null if none was, or while a Job runs. Unlike <see cref="LastFailure"/>, it
    /// outlives the Jobs. If it is later than <see cref="LastSuccess"/>, that Job hasn't succeeded.
    /// </summary>
    public DateTimeOffset? LastFinishedSchedule { get; init; }

    /// <summary>The newest report in the pods of the Jobs; null if they have none, or are gone.</summary>
    public HoldReport? Holds { get; init; }

    /// <summary>Whether any Job is known to have ended.</summary>
    public bool HasResult() => Holds is not null || (LastSuccess ?? LastFailure ?? LastFinishedSchedule) is not null;

    /// <summary>The finding for a schedule that starts no Jobs; null if it starts them.</summary>
    /// <param name="now">The time of the observation.</param>
    /// <param name="command">The backup command that does the work of these Jobs by hand.</param>
    public Diagnostic? JudgeSchedule(DateTimeOffset now, string command)
    {
        var idle = now - (LastScheduled ?? Created);
        if (idle <= OverdueAfter)
            return null;
        return BackupErrors.ScheduleFailing.At(
            Name,
            $"The schedule hasn't started a Job for {Amounts.About(idle)}, although it should start one every "
            + $"{Amounts.About(OverdueAfter / 2)}.",
            remedy: $"Look for the reason with kubectl describe cronjob {Name}, such as a Job that never ends or a "
                + $"quota. Meanwhile, run redisinfra backup {command}.");
    }

    /// <summary>What is wrong; null if nothing is. One backup that fails is only a warning.</summary>
    public Diagnostic? Judge(DateTimeOffset now, bool isTest)
    {
        var command = isTest ? "verify" : "run";
        if (JudgeSchedule(now, command) is { } stalled)
            return stalled;

        var remedy = $"Run redisinfra backup {command}: it tries now, and says why it fails.";
        var cause = LastSuccess >= LastFailure ? "" : FailureReason;
        var age = now - (LastSuccess ?? Created);
        if (age > OverdueAfter)
        {
            return BackupErrors.ScheduleFailing.At(
                Name,
                $"No Job has succeeded for {Amounts.About(age)}, although one runs every "
                + $"{Amounts.About(OverdueAfter / 2)}.",
                cause, remedy);
        }

        if (LastFailure is not { } failedAt || failedAt <= LastSuccess)
            return Holds?.Retention?.ToDiagnostic(Name);
        var failure = BackupErrors.ScheduleFailing.At(
            Name, $"The last Job failed {Amounts.About(now - failedAt)} ago.", cause, remedy);
        return failure with { Severity = isTest ? Severity.Error : Severity.Warning };
    }

    /// <summary>The newest report that is still true, as far as Kubernetes knows; null if there is none.</summary>
    /// <param name="backups">The CronJob that takes the backups.</param>
    /// <param name="check">The CronJob that fails while a backup is held.</param>
    public static HoldReport? FindHolds(JobHistory? backups, JobHistory? check)
    {
        var newest = new[] { backups?.Holds, check?.Holds }.MaxBy(report => report?.Time);
        // The pod of a check may be gone, but its CronJob still knows that the check has succeeded.
        var isRefuted = check is { Holds: null } && check.LastSuccess > newest?.Time;
        return isRefuted ? null : newest;
    }

    /// <summary>The finding of <c>status</c> about drops; null if no backup is known or suspected to be held.</summary>
    /// <param name="where">The name of the CronJob that takes the backups.</param>
    /// <param name="backups">That CronJob.</param>
    /// <param name="check">The CronJob that fails while a backup is held.</param>
    public static Diagnostic? JudgeHolds(string where, JobHistory? backups, JobHistory? check)
    {
        var report = FindHolds(backups, check);
        if (report?.ToDiagnostic(where) is { } drop)
            return drop;

        var failedAt = new[] { check?.LastFailure, check?.LastFinishedSchedule }.Max();
        var hasNewerAnswer = check?.LastSuccess >= failedAt || report?.Time >= failedAt;
        if (failedAt is null || hasNewerAnswer)
            return null;
        var cause = $"{SharedErrors.HoldCheckFailed.Cause} {check!.FailureReason}".TrimEnd();
        return SharedErrors.HoldCheckFailed.At(where, cause: cause);
    }
}
