namespace RedisInfra.Components;

/// <summary>The validated plain arguments of <see cref="RedisClusterArgs"/>.</summary>
internal sealed record RedisClusterSpec(
    string Name,
    int Shards,
    int ReplicasPerShard,
    RedisWorkload Workload,
    DataStorage Storage,
    RedisPersistence Persistence,
    RedisEndpointType EndpointType)
{
    public int MembersPerShard => 1 + ReplicasPerShard;

    public static RedisClusterSpec From(string name, RedisClusterArgs args) => new(
        name, args.Shards, args.ReplicasPerShard, args.Workload, args.Storage, args.Persistence,
        args.EndpointType);
}
