using Pulumi;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Model.Errors;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Health;

/// <summary>
/// Runs the checks for held backups whose CronJobs have no result yet. A hold outlives the CronJobs, but <c>status</c>
/// and the alert only learn of it from their Jobs. No result of a check fails the update.
/// </summary>
internal sealed class FirstHoldChecks(ProviderEnvironment environment, EngineLog log)
{
    /// <summary>A pod that can't start must not delay the update until the deadline of its Job.</summary>
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(2);

    public async Task RunAsync(
        Urn urn, KubernetesSettings kubernetes, IEnumerable<string> cronJobs, CancellationToken cancellationToken)
    {
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, environment.EngineGone);
        foreach (var cronJob in cronJobs)
        {
            try
            {
                await environment.TryAsync(
                    s_timeout, deadline => RunJobAsync(urn, kubernetes, cronJob, deadline),
                    why => WarnUncheckedAsync(urn, cronJob, why), linked.Token);
            }
            catch (DiagnosticException failure) when (failure.Diagnostics[0].Is(HoldErrors.KeysDropped))
            {
                await log.WarnAsync(urn, $"{failure.Diagnostics[0]}");
            }
            catch (DiagnosticException failure)
            {
                await WarnUncheckedAsync(urn, cronJob, FailureReason.From(failure));
            }
        }
    }

    /// <summary>The Job stays owned by its CronJob, so that its result counts.</summary>
    private async Task RunJobAsync(
        Urn urn, KubernetesSettings kubernetes, string cronJob, CancellationToken cancellationToken)
    {
        await using var objects = await environment.OpenObjects(kubernetes, cancellationToken);
        var job = await objects.FindJobOfCronJobAsync(kubernetes.Namespace, cronJob, cancellationToken)
            ?? throw new IOException($"CronJob {cronJob} is missing");
        await objects.RunAsync(job, BackupLayout.HoldCommand, text => log.Progress(urn, text), cancellationToken);
    }

    private Task WarnUncheckedAsync(Urn urn, string cronJob, FailureReason why) => log.UncheckedAsync(
        urn,
        new Unchecked($"whether a backup is held (CronJob {cronJob})", why)
        {
            Remedy = "Until a backup or the hourly check has run, status may not report a held backup. Run redisinfra "
                + "backup list, which names the held backups.",
        });
}
