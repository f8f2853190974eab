using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Model.Cluster.Topology;

/// <summary>A Redis process with a stable name. Its address may change at any time.</summary>
/// <param name="Name">The name of the member's pod, or another stable name.</param>
/// <param name="Shard">The shard it belongs to, from 0.</param>
/// <param name="Index">The member's number in the shard, from 0. Member 0 is the first master; later any member may
/// be.</param>
/// <param name="Host">A stable DNS name or an address.</param>
/// <param name="Port">The port for clients.</param>
public sealed record Member(string Name, int Shard, int Index, string Host, int Port)
{
    /// <summary>
    /// The IP at which other members reach this member, such as its pod's IP. If it is null, the member is asked for
    /// its IP, or its host name is resolved.
    /// </summary>
    public string? GossipIp { get; init; }

    /// <summary>The address for clients.</summary>
    public ServerAddress Address => new(Host, Port);

    /// <summary>The address for clients as a string: "host:port".</summary>
    public string Endpoint => Address.ToString();

    /// <summary>
    /// Whether a record has this member's address. That identifies an unreachable member, whose id isn't known.
    /// </summary>
    public bool HasAddressOf(NodeRecord record) =>
        record.Hostname == Host || (record.Ip == Host && record.Port == Port);
}
