using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Runs before a change of a pool's shards. If all shards of the new ring already exist, it moves the keys to them, so
/// that no key is lost with a removed shard. The preview shows what moves. The provider
/// <c>pulumi-resource-redisinfra</c> implements it.
/// </summary>
internal sealed class RingDrain : CustomResource
{
    /// <summary>The token of the resource.</summary>
    public const string Token = "redisinfra:index:RingDrain";

    /// <summary>Declares the drain <paramref name="name"/>.</summary>
    public RingDrain(string name, RingArgs args, CustomResourceOptions? options = null)
        : base(Token, name, args, options)
    {
    }

    /// <summary>The number of shards that must exist. Use it for the size of the StatefulSet.</summary>
    [Output("shards")]
    public Output<int> Shards { get; private set; } = null!;
}
