using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Runs after a change of a pool's shards and before the proxies change. It moves keys to new shards, and records in
/// all shards which ring the proxies must use.
/// </summary>
internal sealed class RingTopology(string name, RingArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<RingTopology, RingArgs>(name, args, options);
