using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Checks that a component stays in one Kubernetes cluster. The provider <c>pulumi-resource-redisinfra</c> implements
/// it.
/// </summary>
internal sealed class SameCluster(string name, SameClusterArgs args, CustomResourceOptions options)
    : CustomResource("redisinfra:index:SameCluster", name, args, options);
