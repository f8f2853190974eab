using System.Collections.Concurrent;
using RedisInfra.Kubernetes;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// The identity that each Kubernetes cluster must have during this run. Each connection reads the kubeconfig again, and
/// somebody may select another context while an update runs.
/// </summary>
internal sealed class ClusterPins
{
    private readonly ConcurrentDictionary<KubeTarget, string> _identities = new();

    public void Set(KubernetesSettings settings, string identity) => _identities[settings.Target] = identity;

    public void Clear(KubernetesSettings settings) => _identities.TryRemove(settings.Target, out _);

    /// <summary>The settings with the identity that their cluster must have, if one is known.</summary>
    public KubernetesSettings Pinned(KubernetesSettings settings) =>
        _identities.TryGetValue(settings.Target, out var identity) ? settings with { Identity = identity } : settings;

    /// <summary>
    /// A copy of the environment whose connections refuse a cluster that doesn't have the pinned identity.
    /// </summary>
    public ProviderEnvironment Pinned(ProviderEnvironment environment) => environment with
    {
        OpenKubernetes = (settings, deadline) => environment.OpenKubernetes(Pinned(settings), deadline),
    };
}
