using RedisInfra.Admin.Servers;
using RedisInfra.Model.Shared;

namespace RedisInfra.Cli.Status;

/// <summary>A cluster, Sentinel set, pool or ensemble in a stack's state.</summary>
/// <param name="Spec">The input record of its Topology, with complete hosts.</param>
/// <param name="Access">The provider's login.</param>
/// <param name="Pods">The Kubernetes cluster and the namespace of its pods.</param>
internal sealed record DeployedTopology<TSpec>(TSpec Spec, ClusterAccess Access, PodLocation Pods)
    where TSpec : ITopologySpec<TSpec>;
