using RedisInfra.Kubernetes;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>Opens clusters as kubectl does: with any kubeconfig and any way to log in.</summary>
internal sealed class KubeClusters(TimeProvider time) : IClusterSource
{
    public async Task<string> NamespaceAsync(KubernetesSettings settings, CancellationToken cancellationToken)
    {
        if (settings.Namespace is { } given)
            return given;
        // An invalid configuration is reported when the cluster is needed; a preview works without it.
        return (await FindAsync(settings, cancellationToken))?.Namespace ?? "default";
    }

    public async Task<string?> EntryAsync(KubernetesSettings settings, CancellationToken cancellationToken) =>
        (await FindAsync(settings, cancellationToken))?.Entry;

    public async Task<ICluster> OpenAsync(KubernetesSettings settings, CancellationToken cancellationToken) =>
        new KubeCluster(await KubeClient.ConnectAsync(settings.Target, time, cancellationToken), time);

    private static async Task<KubeContext?> FindAsync(KubernetesSettings settings, CancellationToken cancellationToken)
    {
        try
        {
            return await settings.Target.ResolveAsync(cancellationToken);
        }
        catch (DiagnosticException)
        {
            return null;
        }
    }
}
