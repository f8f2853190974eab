using k8s.Models;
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

    /// <summary>
    /// Whether a stop keeps this Job from taking a backup. The declaration can't tell, because servers still run at the
    /// beginning of a stop, and don't run yet at the beginning of a start.
    /// </summary>
    public static bool IsStopped(this BackupJob job, IReadOnlyList<V1Pod> servers) => job.IsSuspended && servers is [];
}
