using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;

namespace RedisInfra.Provider.Stopping;

/// <summary>Finds out whether a stop keeps a backup from being taken.</summary>
internal static class StoppedBackups
{
    /// <summary>
    /// Whether the Job's CronJob is suspended and its servers have no pods. The declaration can't tell, because servers
    /// still run at the beginning of a stop, and don't run yet at the beginning of a start.
    /// </summary>
    /// <param name="pods">The pods of the servers.</param>
    public static async Task<bool> AreStoppedAsync(
        IKubeClient client, BackupJob job, IReadOnlyList<V1Pod> pods, CancellationToken cancellationToken)
    {
        var cronJob = await client.GetAsync<V1CronJob>(job.Namespace, job.Name, cancellationToken);
        return cronJob?.Spec?.Suspend is true && pods.Count == 0;
    }
}
