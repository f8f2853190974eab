using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Cli.Cluster.Moving;

/// <summary>Makes a plan. If the members don't agree yet, it waits some seconds for them.</summary>
internal static class SettledPlan
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_retryPause = TimeSpan.FromMilliseconds(200);

    /// <param name="make">Observes the cluster and plans.</param>
    /// <param name="reasonToWait">The reason why a plan has to wait, or null; throws when the plan is refused.</param>
    /// <param name="output">Receives the reason for a wait.</param>
    /// <exception cref="TimeoutException">The members don't agree in time.</exception>
    public static async Task<T> MakeAsync<T>(
        Func<CancellationToken, Task<T>> make, Func<T, string?> reasonToWait, CommandOutput output,
        CancellationToken cancellationToken)
    {
        var wait = new Wait("the members to agree", s_timeout, s_retryPause, TimeProvider.System);
        var hasReported = false;
        while (true)
        {
            var plan = await make(cancellationToken);
            if (reasonToWait(plan) is not { } reason)
                return plan;

            if (!hasReported)
                output.Report($"waiting: {reason}");
            hasReported = true;

            if (!await wait.TryPauseAsync(cancellationToken))
                throw new TimeoutException($"the cluster isn't ready: {reason}. Nothing was changed.");
        }
    }
}
