using Pulumi;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Health;

/// <summary>
/// Runs the checks for held backups whose CronJobs have no result yet. A hold outlives the CronJobs, but <c>status</c>
/// and the alert only learn of it from their Jobs. No result of a check fails the update.
/// </summary>
internal sealed class FirstHoldChecks(ProviderEnvironment environment, EngineLog log)
{
    public async Task RunAsync(
        Urn urn, KubernetesSettings kubernetes, IEnumerable<string> cronJobs, CancellationToken cancellationToken)
    {
        foreach (var cronJob in cronJobs)
        {
            var result = await HoldCheck.RunAsync(
                (command, deadline) => RunJobAsync(urn, kubernetes, cronJob, command, deadline),
                environment.Time, cancellationToken);
            if (result.Hold is { } hold)
                await log.WarnAsync(urn, $"{hold}");
            if (result.Failure is { } why)
                await WarnUncheckedAsync(urn, cronJob, why);
        }
    }

    private async Task RunJobAsync(
        Urn urn, KubernetesSettings kubernetes, string cronJob, string command, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(kubernetes, cancellationToken);
        var job = await client.FindJobOfCronJobAsync(kubernetes.Namespace, cronJob, cancellationToken)
            ?? throw new IOException($"CronJob {cronJob} is missing");
        await client.RunAsync(job, command, text => log.Progress(urn, text), cancellationToken);
    }

    private Task WarnUncheckedAsync(Urn urn, string cronJob, FailureReason why) => log.UncheckedAsync(
        urn, $"whether a backup is held (CronJob {cronJob})", why,
        remedy: "Until a backup or the hourly check has run, status may not report a held backup. Run redisinfra "
            + "backup list, which names the held backups.");
}
