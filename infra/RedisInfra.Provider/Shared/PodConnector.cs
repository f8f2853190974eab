using k8s.Models;
using RedisInfra.Admin.Servers;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// Reaches servers through tunnels that the Kubernetes API opens to their pods. A member has its pod's name. The
/// provider and the command line both use it.
/// </summary>
/// <param name="namespace">The namespace of the pods; null for the client's own.</param>
internal sealed class PodConnector(IKubeClient client, string? @namespace = null) : IMemberConnector
{
    public bool CanReachAnnounced => false;

    /// <summary>
    /// Creates the connector for the servers of a resource: tunnels, or direct connections if the servers aren't on
    /// Kubernetes.
    /// </summary>
    /// <returns>The connector, and the opened Kubernetes API, which is null for direct connections.</returns>
    public static async Task<(IMemberConnector Reach, IKubeClient? Client)> OpenAsync(
        ProviderEnvironment environment, KubernetesSettings? settings, CancellationToken cancellationToken)
    {
        if (settings is null)
            return (new DirectConnector(), null);
        var opened = await environment.OpenKubernetes(settings, cancellationToken);
        return (await new PodConnector(opened).WithTlsAsync(settings.CaSecret, cancellationToken), opened);
    }

    /// <summary>Adds TLS with the certificates in a Secret. Without the name of a Secret, it adds nothing.</summary>
    public async Task<IMemberConnector> WithTlsAsync(string? caSecret, CancellationToken cancellationToken)
    {
        if (caSecret is null)
            return this;
        var secret = await client.GetAsync<V1Secret>(@namespace, caSecret, cancellationToken);
        return new SecureConnector(this, TlsSettings.FromSecret(secret?.Strings() ?? []));
    }

    /// <summary>
    /// Adds TLS if the files that a pod mounts have a CA. The name in the certificate isn't checked, because the caller
    /// only knows the name of the pod, and the tunnel can't lead anywhere else.
    /// </summary>
    public IMemberConnector WithMountedTls(IReadOnlyDictionary<string, string> files)
    {
        if (TlsSettings.FromSecret(files) is not { CaCertificate.Length: > 0 } tls)
            return this;
        return new SecureConnector(this, tls with { SkipNameCheck = true });
    }

    public async ValueTask<Stream> ConnectAsync(Member member, CancellationToken cancellationToken)
    {
        try
        {
            return await client.PortForwardAsync(member.Name, member.Port, @namespace, cancellationToken);
        }
        catch (KubeException exception)
        {
            // A member whose pod doesn't exist, or doesn't run yet, can't be reached.
            throw new IOException(exception.Message, exception);
        }
    }

    /// <summary>Asks each time, because a replaced pod has another IP.</summary>
    public async ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken)
    {
        var pod = await client.GetAsync<V1Pod>(@namespace, member.Name, cancellationToken);
        var ip = pod?.Status?.PodIP;
        return string.IsNullOrEmpty(ip) ? null : ip;
    }
}
