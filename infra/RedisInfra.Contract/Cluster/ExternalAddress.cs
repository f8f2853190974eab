using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Contract.Cluster;

/// <summary>What a member reports to clients outside of the Kubernetes cluster.</summary>
/// <param name="Pod">The name of the member's pod.</param>
/// <param name="Host">The name that the member reports.</param>
/// <param name="Ip">With node ports, the IP at which other members reach these ports; null without node ports.</param>
/// <param name="Port">The member's node port without TLS; 0 if it has none.</param>
/// <param name="TlsPort">The member's node port with TLS; 0 if it has none.</param>
public sealed record ExternalAddress(string Pod, string Host, string? Ip = null, int Port = 0, int TlsPort = 0)
{
    /// <summary>Whether a node reports this address.</summary>
    public bool IsOf(NodeRecord node) =>
        node.Hostname == Host && (Ip is null || node.Port == Port || node.Port == TlsPort);
}
