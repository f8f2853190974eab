using Pulumi;
using RedisInfra.Model.Preflight;

namespace RedisInfra.Components;

/// <summary>
/// Checks that a component stays in one Kubernetes cluster.
/// </summary>
internal sealed class ClusterIdentityCheck(
    string name, SpecArgs<ClusterIdentityCheckSpec> args, CustomResourceOptions options)
    : RedisInfraResource<ClusterIdentityCheck, SpecArgs<ClusterIdentityCheckSpec>>(name, args, options);
