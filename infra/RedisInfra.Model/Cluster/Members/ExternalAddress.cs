using RedisInfra.Model.Cluster.Observation;

namespace RedisInfra.Model.Cluster.Members;

/// <summary>What a member reports to clients outside of the Kubernetes cluster.</summary>
/// <param name="Pod">The name of its pod.</param>
/// <param name="Host">The name that it reports.</param>
/// <param name="Ip">With node ports, the IP at which other members find them; else null.</param>
/// <param name="Port">Its node port without TLS; "0" if it has none.</param>
/// <param name="TlsPort">The same with TLS.</param>
public sealed record ExternalAddress(
    string Pod, string Host, string? Ip = null, string Port = "0", string TlsPort = "0")
{
    /// <summary>Reads lines "POD HOST" and "POD HOST IP PORT TLSPORT".</summary>
    public static IReadOnlyList<ExternalAddress> Parse(string text) =>
    [
        .. text.Split('\n').Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries) switch
        {
            [var pod, var host] => new ExternalAddress(pod, host),
            [var pod, var host, var ip, var port, var tlsPort] => new(pod, host, ip, port, tlsPort),
            _ => null,
        }).OfType<ExternalAddress>(),
    ];

    /// <summary>Whether a node reports this address.</summary>
    public bool IsOf(NodeRecord node)
    {
        var port = $"{node.Port}";
        return node.Hostname == Host && (Ip is null || port == Port || port == TlsPort);
    }
}
