using k8s.Models;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Pods;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Rollout;

/// <summary>
/// Finds the replicas that are only unready because they are far behind. An update must not wait for them in vain: it
/// may be their repair, such as more CPU or more shards.
/// </summary>
internal sealed class LaggingReplicas(ProviderEnvironment environment, IKubeClient client)
{
    /// <summary>The names of such replicas among the pods that have to restart.</summary>
    public async Task<IEnumerable<string>> FindOutdatedAsync(
        RolloutObservation observed, CancellationToken cancellationToken)
    {
        var outdated = observed.Pods.IntersectBy(observed.Outdated.Select(pod => pod.Name), pod => pod.Name()).ToList();
        var answers = await Concurrently.SelectAsync(outdated, pod => IsLaggingAsync(pod, cancellationToken));
        return outdated.Where((_, index) => answers[index]).Select(pod => pod.Name());
    }

    /// <summary>Whether these StatefulSets have such replicas, and would be ready without them.</summary>
    public async Task<bool> AreOnlyObstacleAsync(
        RolloutObservation observed, IEnumerable<string> setNames, CancellationToken cancellationToken)
    {
        var sets = observed.Sets.IntersectBy(setNames, set => set.Name()).ToList();
        var names = sets.SelectMany(set => set.PodNames()).ToList();
        var pods = observed.Pods.IntersectBy(names, pod => pod.Name()).ToList();
        if (pods.Count < names.Count || sets.Any(set => set.Status?.Replicas > set.Size()))
            return false;

        var unready = pods.Where(pod => !PodDiagnosis.IsReady(pod)).ToList();
        foreach (var pod in unready)
        {
            if (!await IsLaggingAsync(pod, cancellationToken))
                return false;
        }

        return unready.Count > 0;
    }

    private async Task<bool> IsLaggingAsync(V1Pod pod, CancellationToken cancellationToken)
    {
        if (PodDiagnosis.IsReady(pod) || pod.IsTerminating() || !PodDiagnosis.IsRunning(pod, ServerContainers.Redis))
            return false;
        var reply = await environment.CallAsync(client, pod, new AgentCall.GetStatus(), cancellationToken);
        return reply.Status is { IsFarBehind: true };
    }
}
