using k8s.Models;
using RedisInfra.Kubernetes.Readiness;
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
        ProviderEnvironment environment, ReadFacts readFacts, KubernetesSettings settings, PreflightSpec recorded,
        CancellationToken cancellationToken) =>
        environment.AskAsync(
            Timeouts.Read,
            async deadline =>
            {
                var facts = await readFacts(settings, new PreflightSpec { Service = recorded.Service }, deadline);
                if (facts.HasOwnService is not false || recorded.OwnPods is null)
                    return facts.HasOwnService is false;
                await using var objects = await environment.OpenObjects(settings, deadline);
                var pods = await objects.ListAsync<V1Pod>(recorded.OwnPods, deadline);
                return !pods.Any(PodDiagnosis.WasReady);
            },
            _ => Task.CompletedTask, cancellationToken);
}
