using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Gives new servers their votes, one at a time, after their pods have started. The preview shows the steps.
/// </summary>
internal sealed class ZookeeperTopology(string name, ZookeeperActionArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<ZookeeperTopology, ZookeeperActionArgs>(name, args, options);
