using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Runs before a change of a pool's shards. If all shards of the new ring already exist, it moves the keys to them, so
/// that no key is lost with a removed shard. The preview shows what moves.
/// </summary>
internal sealed class RingDrain(string name, RingArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<RingDrain, RingArgs>(name, args, options)
{
    /// <summary>The number of shards that must exist. Use it for the size of the StatefulSet.</summary>
    [Output("shards")]
    public Output<int> Shards { get; private set; } = null!;
}
