using Pulumi;
using RedisInfra.Model.Network;

namespace RedisInfra.Components;

/// <summary>
/// A stable IP for each pod, which is the cluster IP of the Service "POD-ip". The Services of removed pods are kept
/// until this resource is deleted.
/// </summary>
internal sealed class StableIps(string name, SpecArgs<StableIpsSpec> args, CustomResourceOptions options)
    : RedisInfraResource<StableIps, SpecArgs<StableIpsSpec>>(name, args, options);
