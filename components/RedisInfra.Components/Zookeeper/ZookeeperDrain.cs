using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Removes the votes of removed servers, one at a time, before their pods are deleted. The preview shows the steps. The
/// provider <c>pulumi-resource-redisinfra</c> implements it.
/// </summary>
internal sealed class ZookeeperDrain : CustomResource
{
    /// <summary>The token of the resource.</summary>
    public const string Token = "redisinfra:index:ZookeeperDrain";

    /// <summary>Declares the drain <paramref name="name"/>.</summary>
    public ZookeeperDrain(string name, ZookeeperActionArgs args, CustomResourceOptions? options = null)
        : base(Token, name, args, options)
    {
    }

    /// <summary>The number of pods that must exist. Use it for the size of the StatefulSet.</summary>
    [Output("size")]
    public Output<int> Size { get; private set; } = null!;
}
