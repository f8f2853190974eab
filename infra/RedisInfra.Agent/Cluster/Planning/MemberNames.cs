using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>The DNS names of a cluster's pods, grouped from the point of view of one pod.</summary>
/// <param name="Host">The DNS name of this pod.</param>
/// <param name="ShardPeers">The DNS names of the other declared members of this pod's shard.</param>
/// <param name="Others">The DNS names of the declared members of other shards.</param>
public sealed record MemberNames(string Host, IReadOnlyList<string> ShardPeers, IReadOnlyList<string> Others)
{
    /// <summary>The part of a pod's DNS name after the pod's name, including the leading dot.</summary>
    public string Domain { get; init; } = "";

    /// <summary>
    /// The addresses of the members that announce an external host name instead of their pod's DNS name.
    /// </summary>
    public IReadOnlyList<ExternalAddress> External { get; init; } = [];

    /// <summary>Groups the declared members as the pod with the name <paramref name="host"/> sees them.</summary>
    public static MemberNames Create(string host, IReadOnlyList<ListedMember> members)
    {
        var ownShard = members.FirstOrDefault(member => member.Host == host)?.Shard;
        var peers = members.Where(member => member.Shard == ownShard && member.Host != host);
        var others = members.Where(member => member.Shard != ownShard);
        return new(host, [.. peers.Select(member => member.Host)], [.. others.Select(member => member.Host)]);
    }

    /// <summary>
    /// The DNS name of the pod behind a line of CLUSTER NODES, or the IP if the line has no host name.
    /// </summary>
    public string HostOf(NodeRecord node)
    {
        var external = External.FirstOrDefault(address => address.IsOf(node));
        return external is null ? node.Hostname ?? node.Ip : external.Pod + Domain;
    }

    /// <summary>
    /// Returns the record with the member's TLS port. CLUSTER NODES lists the plain-text port if the client that asks
    /// doesn't use TLS.
    /// </summary>
    public NodeRecord WithTlsPort(NodeRecord node)
    {
        var nodePorts = External.FirstOrDefault(address => address.Ip is not null && address.IsOf(node));
        if (nodePorts is not null)
            return node with { Port = nodePorts.TlsPort };
        return node.Port is 0 or PodLayout.ServerPort ? node with { Port = PodLayout.ServerPort + 1 } : node;
    }
}
