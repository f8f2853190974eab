using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// Recognizes a component whose first update failed. Such a component has no data, so its Kubernetes cluster and its
/// immutable arguments may still be corrected.
/// </summary>
internal static class FailedCreation
{
    /// <summary>
    /// Whether the component has no Service, and no pod that was ever ready. A missing Service alone proves nothing,
    /// because somebody may have deleted it. False if the Kubernetes cluster doesn't answer.
    /// </summary>
    public static Task<bool> IsProvedAsync(
        ProviderEnvironment environment, KubernetesSettings settings, PreflightSpec recorded,
        CancellationToken cancellationToken) =>
        environment.AskAsync(
            settings, Timeouts.Read,
            async (client, deadline) =>
            {
                if (recorded.Service is null)
                    return false;
                var service = await client.GetAsync<V1Service>(settings.Namespace, recorded.Service, deadline);
                if (service?.GetLabel(CommonLabels.ManagedBy) == CommonLabels.Manager)
                    return false;
                if (recorded.OwnPods is null)
                    return true;
                var pods = await client.ListAsync<V1Pod>(recorded.OwnPods, deadline);
                return !pods.Any(PodDiagnosis.WasReady);
            },
            cancellationToken);

    /// <summary>
    /// Whether no server has started on any of these exports: their folders were never assigned, and no pod mounts
    /// them. That also recognizes a pool that couldn't be added to a running deployment. False if the Kubernetes
    /// cluster doesn't answer.
    /// </summary>
    public static Task<bool> AreUnusedAsync(
        ProviderEnvironment environment, KubernetesSettings settings, PreflightSpec recorded,
        IReadOnlyList<NfsUse> uses, CancellationToken cancellationToken) =>
        environment.AskAsync(
            settings, Timeouts.Read,
            async (client, deadline) =>
            {
                var secrets = await Concurrently.SelectAsync(
                    uses.SelectMany(use => use.Secrets),
                    name => client.GetMetadataAsync(new("v1", "Secret", settings.Namespace, name), deadline));
                var pods = await client.ListAsync<V1Pod>(recorded.OwnPods, deadline);
                var hasPods = pods.Where(pod => PodDiagnosis.DataPvcs(pod).Any())
                    .Any(pod => uses.Any(use => pod.Name().StartsWith(use.PodPrefix, StringComparison.Ordinal)));
                return !hasPods && secrets.All(secret => secret is null);
            },
            cancellationToken);
}
