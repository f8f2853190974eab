using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Provider.Health;

/// <summary>A topology of a deployment, and what is needed to ask its servers.</summary>
/// <param name="Spec">The input record of its Topology resource, with complete hosts.</param>
/// <param name="Access">The provider's login.</param>
/// <param name="CaSecret">The Secret with the servers' CA; null without TLS.</param>
internal sealed record TopologyLogin(object Spec, ClusterAccess Access, string? CaSecret)
{
    /// <summary>The Redis Cluster with the members that an unfinished update adds; null if none is added.</summary>
    public ClusterSpec? GrownCluster { get; init; }
}
