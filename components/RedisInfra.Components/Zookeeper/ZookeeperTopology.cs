using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Gives new servers their votes, one at a time, after their pods have started. The preview shows the steps. The
/// provider <c>pulumi-resource-redisinfra</c> implements it.
/// </summary>
internal sealed class ZookeeperTopology : CustomResource
{
    /// <summary>The token of the resource.</summary>
    public const string Token = "redisinfra:index:ZookeeperTopology";

    /// <summary>Declares the topology <paramref name="name"/>.</summary>
    public ZookeeperTopology(string name, ZookeeperActionArgs args, CustomResourceOptions? options = null)
        : base(Token, name, args, options)
    {
    }
}
