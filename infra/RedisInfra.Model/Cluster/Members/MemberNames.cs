using System.Globalization;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Cluster.Observation;

namespace RedisInfra.Model.Cluster.Members;

/// <summary>The DNS names of the pods of a cluster, as one of them sees them.</summary>
/// <param name="Host">Its own name.</param>
/// <param name="ShardPeers">The other declared members of its shard.</param>
/// <param name="Others">The declared members of other shards.</param>
public sealed record MemberNames(string Host, IReadOnlyList<string> ShardPeers, IReadOnlyList<string> Others)
{
    /// <summary>What follows the name of a pod in its DNS name, with the first dot.</summary>
    public string Domain { get; init; } = "";

    /// <summary>The members that report another name than that of their pod.</summary>
    public IReadOnlyList<ExternalAddress> External { get; init; } = [];

    /// <summary>Reads lines "SHARD HOST".</summary>
    public static MemberNames Parse(string host, IEnumerable<string> lines)
    {
        var all = lines.Select(line => line.Split(' ')).Where(words => words.Length == 2).ToList();
        var own = all.Find(words => words[1] == host)?[0];
        return new(
            host, [.. all.Where(words => words[0] == own && words[1] != host).Select(words => words[1])],
            [.. all.Where(words => words[0] != own).Select(words => words[1])]);
    }

    /// <summary>The name of a node's pod, or its IP if it reports no name.</summary>
    public string Of(NodeRecord node)
    {
        var external = External.FirstOrDefault(address => address.IsOf(node));
        return external is null ? node.Hostname ?? node.Ip : external.Pod + Domain;
    }

    /// <summary>A node with its port for TLS. Redis lists the other port for a client without TLS.</summary>
    public NodeRecord WithTlsPort(NodeRecord node)
    {
        var nodePorts = External.FirstOrDefault(address => address.Ip is not null && address.IsOf(node));
        if (nodePorts is not null)
            return node with { Port = int.Parse(nodePorts.TlsPort, CultureInfo.InvariantCulture) };
        return node.Port is 0 or PodLayout.ServerPort ? node with { Port = PodLayout.ServerPort + 1 } : node;
    }
}
