using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Keeps a running Redis Cluster as declared: it forms a new cluster, or adopts an existing one, and verifies the
/// result. <see cref="RedisCluster"/> contains one; use it directly for servers that RedisInfra doesn't deploy.
/// </summary>
internal sealed class ClusterTopology(string name, ClusterTopologyArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<ClusterTopology, ClusterTopologyArgs>(name, args, options)
{
    /// <summary>The name of the Redis Cluster.</summary>
    [Output("clusterName")]
    public Output<string> ClusterName { get; private set; } = null!;

    /// <summary>"ok" when every node reports it.</summary>
    [Output("state")]
    public Output<string> State { get; private set; } = null!;

    /// <summary>The number of slots that have an owner: 16384.</summary>
    [Output("slotsAssigned")]
    public Output<int> SlotsAssigned { get; private set; } = null!;

    /// <summary>The number of masters with slots.</summary>
    [Output("masters")]
    public Output<int> Masters { get; private set; } = null!;

    /// <summary>The number of replicas whose link is up.</summary>
    [Output("replicas")]
    public Output<int> Replicas { get; private set; } = null!;

    /// <summary>The nodes, as they were observed last.</summary>
    [Output("nodes")]
    public Output<ImmutableArray<ClusterNode>> Nodes { get; private set; } = null!;

    /// <summary>Whether the cluster existed before and was adopted.</summary>
    [Output("adopted")]
    public Output<bool> Adopted { get; private set; } = null!;

    /// <summary>The addresses of all nodes, as "host:port".</summary>
    [Output("endpoints")]
    public Output<ImmutableArray<string>> Endpoints { get; private set; } = null!;
}
