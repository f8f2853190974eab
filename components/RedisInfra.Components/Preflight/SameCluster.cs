using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Checks that a component stays in one Kubernetes cluster.
/// </summary>
internal sealed class SameCluster(string name, SameClusterArgs args, CustomResourceOptions options)
    : RedisInfraResource<SameCluster, SameClusterArgs>(name, args, options);
