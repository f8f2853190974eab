using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Runs after a change of a pool's shards and before the proxies change. It moves keys to new shards, and records in
/// all shards which ring the proxies must use. The provider <c>pulumi-resource-redisinfra</c> implements it.
/// </summary>
internal sealed class RingTopology : CustomResource
{
    /// <summary>The token of the resource.</summary>
    public const string Token = "redisinfra:index:RingTopology";

    /// <summary>Declares the topology <paramref name="name"/>.</summary>
    public RingTopology(string name, RingArgs args, CustomResourceOptions? options = null)
        : base(Token, name, args, options)
    {
    }
}
