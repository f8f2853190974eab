namespace Kubernetes.Tests.Changes;

/// <summary>Shards don't leave if their keys wouldn't arrive at the other shards.</summary>
public sealed class ScaleInRefusalTests : ProjectFixture
{
    /// <summary>The keys alone would fit. But they also fill the replication backlogs of their new masters.</summary>
    [LabFact]
    public async Task Preview_FewerShardsWithReplicasWouldEvictKeys_IsRefused()
    {
        Declare(4, 0);
        (await Project.UpAsync()).Succeeded();
        // maxmemory is 33.5 MiB, with 4.2 MiB for the backlog.
        foreach (var pod in Enumerable.Range(0, 4).Select(shard => $"q-{shard}-0"))
        {
            await Project.RedisAsync(pod, """
                EVAL "#!lua flags=allow-cross-slot-keys
                local n, i = 0, 0
                while n < 2040 do
                    i = i + 1
                    if not redis.pcall('SET', 'k' .. i, string.rep('x', 10000)).err then n = n + 1 end
                end" 0
                """);
        }

        Declare(4, 1);
        (await Project.UpAsync()).Succeeded();
        Declare(3, 1);

        (await Project.RunAsync("preview")).Refused("RI3206 ", "would evict keys");

        void Declare(int shards, int replicas) => Project.WriteDeployment("q", $$"""
            shards: {{shards}}
            replicasPerShard: {{replicas}}
            topology: cluster
            maxMemoryPolicy: allkeys-lru
            resources: { cpu: 10m, memory: 128Mi }
            """);
    }

    /// <summary>A sample wouldn't find the key among the others. Redis 7.0 has no atomic slot migration.</summary>
    [LabFact]
    public async Task Preview_KeyTooLargeToMove_IsRefused()
    {
        Declare(clusterShards: 4, poolShards: 2);
        (await Project.UpAsync()).Succeeded();
        // The tag {a} belongs to these shards. In the pool, that depends on the names of the servers.
        foreach (var lastShard in (string[])["shards-3-0", "q-a-1"])
        {
            await Project.RedisAsync(lastShard, """
                -c EVAL "for i = 1, 5000 do redis.call('SET', KEYS[1] .. i, 1) end
                for i = 1, 300 do redis.call('RPUSH', KEYS[1] .. 'big', string.rep('x', 100000)) end" 1 {a}
                """);
        }

        Declare(clusterShards: 3, poolShards: 2);
        (await Project.RunAsync("preview")).Refused("RI3217 ", "key {a}big at shards-3-0 takes");
        Declare(clusterShards: 4, poolShards: 1);
        (await Project.RunAsync("preview")).Refused("RI3217 ", "key {a}big at q-a-1 takes");

        void Declare(int clusterShards, int poolShards) => Project.WriteDeployments($$"""
            shards:
              topology: cluster
              image: {{Lab.OldRedisImage}}
              shards: {{clusterShards}}
              replicasPerShard: 0
              resources: { cpu: 10m, memory: 256Mi }
            q:
              topology: twemproxy
              image: {{Lab.OldRedisImage}}
              pools: { a: { shards: {{poolShards}}, resources: { cpu: 10m, memory: 256Mi } } }
            """);
    }
}
