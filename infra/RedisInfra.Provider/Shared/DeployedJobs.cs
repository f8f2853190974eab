using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;

namespace RedisInfra.Provider.Shared;

/// <summary>The Jobs that the CronJobs in the cluster start now. An update may be about to change them.</summary>
internal static class DeployedJobs
{
    /// <summary>The Job of a CronJob; null if there is no such CronJob.</summary>
    public static async Task<BackupJob?> FindJobOfCronJobAsync(
        this IKubeClient client, string @namespace, string name, CancellationToken cancellationToken)
    {
        var cronJob = await client.GetAsync(
            new(BackupJob.ApiVersion, "CronJob", @namespace, name), cancellationToken);
        return cronJob is null ? null : BackupJob.From(cronJob);
    }
}
