using RedisInfra.Admin.Nodes;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// Reaches members through tunnels that the Kubernetes API opens to their pods. A member has its pod's name.
/// </summary>
internal sealed class KubernetesConnector(IKubernetesPods pods) : IMemberConnector
{
    public bool CanReachAnnounced => false;

    public async ValueTask<Stream> ConnectAsync(Member member, CancellationToken cancellationToken)
    {
        try
        {
            return await pods.TunnelAsync(member.Name, member.Port, cancellationToken);
        }
        catch (Exception exception) when (KubernetesPods.IsError(exception))
        {
            // A member whose pod doesn't exist, or doesn't run yet, can't be reached.
            throw new IOException(exception.Message, exception);
        }
    }

    /// <summary>Asks each time, because a replaced pod has another IP.</summary>
    public async ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken)
    {
        var ips = await pods.PodIpsAsync(cancellationToken);
        return ips.GetValueOrDefault(member.Name) is { Length: > 0 } ip ? ip : null;
    }
}
