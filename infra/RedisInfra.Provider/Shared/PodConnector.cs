using RedisInfra.Admin.Nodes;
using RedisInfra.Admin.Resp;

namespace RedisInfra.Provider.Shared;

/// <summary>Chooses how the provider reaches pods.</summary>
internal static class PodConnector
{
    /// <summary>
    /// The settings for pods that still have the TLS of <paramref name="before"/>, or already the declared one. With
    /// an authority, servers without TLS are reached too.
    /// </summary>
    public static KubernetesSettings WithTlsOf(this KubernetesSettings declared, KubernetesSettings? before) =>
        declared with { CaSecret = before?.CaSecret ?? declared.CaSecret };

    /// <summary>
    /// Through tunnels of the Kubernetes API, or directly if the servers aren't on Kubernetes; with TLS if the servers
    /// have it.
    /// </summary>
    /// <returns>The way, and the opened Kubernetes API; null if it isn't needed.</returns>
    public static async Task<(IMemberConnector Reach, IKubernetesPods? Pods)> OpenAsync(
        ProviderEnvironment environment, KubernetesSettings? settings, CancellationToken cancellationToken)
    {
        if (settings is null)
            return (new DirectConnector(), null);
        var pods = await environment.OpenKubernetes(settings, cancellationToken);
        IMemberConnector reach = new KubernetesConnector(pods);
        if (settings.CaSecret is not { } secret)
            return (reach, pods);
        var files = await pods.SecretAsync(secret, cancellationToken);
        return (new SecureConnector(reach, TlsSettings.Of(files)), pods);
    }
}
