using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Backups.History;

/// <summary>
/// Which backups of a deployment are held. Only Jobs can read the backup storage, so they leave this report in the
/// termination message of their agent, where <c>status</c> finds it.
/// </summary>
/// <param name="Time">When the backup storage was read.</param>
/// <param name="Held">The number of held backups.</param>
/// <param name="Text">Sentences about the newest drops; "" if no backup is held.</param>
public sealed record HoldReport(DateTimeOffset Time, int Held, string Text)
{
    /// <summary>The id of the newest held backup; null if no backup is held.</summary>
    public string? Newest { get; init; }

    /// <summary>What the retention of this Job has left; null if it left nothing, or didn't run.</summary>
    public RetentionReport? Retention { get; init; }

    /// <summary>The newest report that is still true, as far as Kubernetes knows; null if there is none.</summary>
    /// <param name="backups">The CronJob that takes the backups.</param>
    /// <param name="check">The CronJob that fails while a backup is held.</param>
    public static HoldReport? FindCurrent(JobHistory? backups, JobHistory? check)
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
    public static Diagnostic? Judge(string where, JobHistory? backups, JobHistory? check)
    {
        var report = FindCurrent(backups, check);
        if (report?.ToDiagnostic(where) is { } drop)
            return drop;

        var failedAt = new[] { check?.LastFailure, check?.LastFinishedSchedule }.Max();
        var hasNewerAnswer = check?.LastSuccess >= failedAt || report?.Time >= failedAt;
        if (failedAt is null || hasNewerAnswer)
            return null;
        var reason = check!.FailureReason;
        return HoldErrors.CheckFailed.At(where, cause: $"{HoldErrors.CheckFailed.Cause} {reason}".TrimEnd());
    }

    /// <summary>The finding about the drops; null if no backup is held.</summary>
    public Diagnostic? ToDiagnostic(string where) => Newest is null
        ? null
        : HoldErrors.KeysDropped.At(
            where, Text, remedy: $"{HoldErrors.KeysDropped.Remedy} {DestructiveAdvice.ReleaseBackup(Newest)}.");
}
