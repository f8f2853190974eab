using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Removes the votes of removed servers, one at a time, before their pods are deleted. The preview shows the steps.
/// </summary>
internal sealed class ZookeeperDrain(string name, ZookeeperActionArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<ZookeeperDrain, ZookeeperActionArgs>(name, args, options)
{
    /// <summary>The number of pods that must exist. Use it for the size of the StatefulSet.</summary>
    [Output("size")]
    public Output<int> Size { get; private set; } = null!;
}
