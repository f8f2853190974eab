using k8s.Models;
using RedisInfra.Contract.Backups;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Placement;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Backups;

/// <summary>
/// Finds scheduled Jobs that have their result, but never finish: Kubernetes waits for their pods on a node that is
/// down. The CronJob starts no further Job as long as such a Job exists.
/// </summary>
internal static class StuckBackupJobs
{
    /// <summary>The absent pods of these Jobs.</summary>
    public static async Task<IReadOnlyList<AbsentPod>> FindAsync(
        ProviderEnvironment environment, DeclaredBackups backups, CancellationToken cancellationToken)
    {
        var declared = backups.Job;
        var nodes = new NodeGuard(environment, backups.Kubernetes, declared.Name) { Selector = declared.PodSelector };
        var stuck = new List<AbsentPod>();
        foreach (var pod in (await nodes.FindAsync(cancellationToken)).Confirmed())
        {
            if (pod.Job is not { } name)
                continue;
            var client = await environment.OpenKubernetes(backups.Kubernetes, cancellationToken);
            var job = await client.GetAsync<V1Job>(declared.Namespace, name, cancellationToken);
            if (job is not null && IsStuck(job, declared.Name))
                stuck.Add(pod);
        }

        return stuck;
    }

    /// <summary>Whether a Job of that CronJob, of its test or of its check for held backups fails to finish.</summary>
    public static bool IsStuck(V1Job job, string cronJob)
    {
        List<string> cronJobs = [cronJob, BackupLayout.TestOf(cronJob), BackupLayout.HoldCheckOf(cronJob)];
        var isScheduled = (job.OwnerReferences() ?? [])
            .Any(owner => owner.Kind == "CronJob" && cronJobs.Contains(owner.Name));
        var hasResult = job.IsTrue("FailureTarget") || job.IsTrue("SuccessCriteriaMet");
        var hasFinished = job.IsTrue("Failed") || job.IsTrue("Complete");
        return isScheduled && hasResult && !hasFinished;
    }
}
