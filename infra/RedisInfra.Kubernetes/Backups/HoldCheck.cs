using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Kubernetes.Backups;

/// <summary>Runs the check for held backups now, so that status and the alert don't wait for its schedule.</summary>
public static class HoldCheck
{
    /// <summary>A pod that can't start must not delay the caller until the deadline of its Job.</summary>
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(2);

    /// <summary>Runs the check. Its failure is a result, because the caller's own work is already done.</summary>
    /// <param name="runJob">Runs a command in a Job that the check's CronJob owns, so that the result counts.</param>
    public static async Task<HoldCheckResult> RunAsync(
        Func<string, CancellationToken, Task> runJob, TimeProvider time, CancellationToken cancellationToken)
    {
        using var limit = new CancellationTokenSource(s_timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, limit.Token);
        try
        {
            await runJob(BackupLayout.HoldCommand, linked.Token);
            return new();
        }
        catch (DiagnosticException failure) when (failure.Diagnostics[0].Is(SharedErrors.KeysDropped))
        {
            // The Job fails on purpose while a backup is held.
            return new(Hold: failure.Diagnostics[0]);
        }
        catch (Exception exception) when (IsExpected(exception) && !cancellationToken.IsCancellationRequested)
        {
            var reason = limit.IsCancellationRequested
                ? new FailureReason($"its Job didn't finish within {s_timeout.TotalSeconds} s")
                : FailureReason.From(exception);
            return new(Failure: reason);
        }
    }

    private static bool IsExpected(Exception exception) => exception.IsUnreachable()
        || exception is DiagnosticException or KubeException or HttpRequestException or OperationCanceledException;
}

/// <summary>The result of a check for held backups.</summary>
/// <param name="Hold">The finding about held backups; null if the check has found none, or has failed.</param>
/// <param name="Failure">Why it isn't known whether a backup is held; null if it is known.</param>
public sealed record HoldCheckResult(Diagnostic? Hold = null, FailureReason? Failure = null);
