using k8s.Models;
using Pulumi;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Preflight.Scheduling;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Preflight;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Backups;

/// <summary>
/// Warns of a Job that the Kubernetes cluster has no room for, before the update waits for it or its schedule begins.
/// It refuses nothing, because an autoscaler may add nodes, and the same update may change a quota.
/// </summary>
internal sealed class JobRoomCheck(ProviderEnvironment environment, EngineLog log, RoomCheck room)
{
    /// <summary>The words with which the API server says that a ResourceQuota or a LimitRange refuses a pod.</summary>
    private static readonly string[] s_refusals = ["exceeded quota", " per Container", " per Pod"];

    /// <param name="urn">The resource that gets the warnings.</param>
    /// <param name="kubernetes">The Kubernetes cluster.</param>
    /// <param name="job">The Job.</param>
    /// <param name="demand">What the Job needs of a node.</param>
    /// <param name="cancellationToken">Cancels the check.</param>
    public Task WarnAsync(
        Urn urn, KubernetesSettings kubernetes, BackupJob job, JobDemand demand, CancellationToken cancellationToken)
    {
        return environment.TryAsync(Timeouts.Plan, CheckAsync, UncheckedAsync, cancellationToken);

        async Task CheckAsync(CancellationToken deadline)
        {
            await using var objects = await environment.OpenObjects(kubernetes, deadline);
            if (await objects.ReadNodesAsync(deadline) is { } nodes)
            {
                var usable = nodes.UsableBy(job.PodSpec.As<V1PodSpec>()).Select(node => nodes.Find(node.Place.Node)!);
                var pods = await room.PredictPodsAsync(objects, kubernetes, deadline);
                foreach (var warning in demand.Check([.. usable], pods))
                    await log.WarnAsync(urn, $"{warning}");
            }
            else
            {
                await UncheckedAsync(new FailureReason("you may not list nodes"));
            }

            if (await FindRefusalAsync(objects, job, deadline) is { } refusal)
                await log.WarnAsync(urn, $"{demand.Refused(refusal)}");
        }

        Task UncheckedAsync(FailureReason why)
        {
            var text = $"RedisInfra couldn't check whether there is room for the Job: {why.Text.TrimEnd('.')}.";
            return log.InfoAsync(urn, why.ToMessage(KubernetesErrors.NotCheckedYet.At(job.Name, text)));
        }
    }

    /// <summary>What the scheduler reserves for the pod of a Job.</summary>
    public static Room RequestsOf(BackupJob job) => job.PodSpec.As<V1PodSpec>().Requests();

    /// <summary>Tries the pod in a dry run. The ServiceAccount of the Job may not exist yet.</summary>
    /// <returns>The message of the ResourceQuota or the LimitRange that refuses the pod; null if none does.</returns>
    private static async Task<string?> FindRefusalAsync(
        IKubernetesObjects objects, BackupJob job, CancellationToken cancellationToken)
    {
        var pod = new KubeObjectRef("v1", "Pod", job.Namespace, $"{job.Name}-try", "");
        var spec = job.WithoutAccount().PodSpec.DeepClone();
        try
        {
            await objects.TryAsync(pod.With(job.Labels.DeepClone(), "spec", spec), cancellationToken);
            return null;
        }
        catch (KubeException refusal)
            when (s_refusals.Any(words => refusal.Message.Contains(words, StringComparison.Ordinal)))
        {
            return refusal.Message;
        }
    }
}
