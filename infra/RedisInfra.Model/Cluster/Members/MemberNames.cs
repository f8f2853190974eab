using RedisInfra.Model.Pods;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Model.Cluster.Members;

/// <summary>The DNS names of the pods of a cluster, as one of them sees them.</summary>
/// <param name="Host">The pod's own name.</param>
/// <param name="ShardPeers">The other declared members of its shard.</param>
/// <param name="Others">The declared members of other shards.</param>
public sealed record MemberNames(string Host, IReadOnlyList<string> ShardPeers, IReadOnlyList<string> Others)
{
    /// <summary>What follows the name of a pod in its DNS name, with the first dot.</summary>
    public string Domain { get; init; } = "";

    /// <summary>The members that report another name than that of their pod.</summary>
    public IReadOnlyList<ExternalAddress> External { get; init; } = [];

    /// <summary>Groups the declared members as the pod with the name <paramref name="host"/> sees them.</summary>
    public static MemberNames Create(string host, IReadOnlyList<ListedMember> members)
    {
        var ownShard = members.FirstOrDefault(member => member.Host == host)?.Shard;
        var peers = members.Where(member => member.Shard == ownShard && member.Host != host);
        var others = members.Where(member => member.Shard != ownShard);
        return new(host, [.. peers.Select(member => member.Host)], [.. others.Select(member => member.Host)]);
    }

    /// <summary>The name of a node's pod, or its IP if it reports no name.</summary>
    public string HostOf(NodeRecord node)
    {
        var external = External.FirstOrDefault(address => address.IsOf(node));
        return external is null ? node.Hostname ?? node.Ip : external.Pod + Domain;
    }

    /// <summary>A node with its port for TLS. Redis lists the other port for a client without TLS.</summary>
    public NodeRecord WithTlsPort(NodeRecord node)
    {
        var nodePorts = External.FirstOrDefault(address => address.Ip is not null && address.IsOf(node));
        if (nodePorts is not null)
            return node with { Port = nodePorts.TlsPort };
        return node.Port is 0 or PodLayout.ServerPort ? node with { Port = PodLayout.ServerPort + 1 } : node;
    }
}
