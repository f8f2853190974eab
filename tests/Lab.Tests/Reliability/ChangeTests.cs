using RedisInfra.Components;

namespace Lab.Tests.Reliability;

/// <summary>Planned changes lose nothing.</summary>
[Collection(WholeLabCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ChangeTests : ClusterTrial
{
    [LabTheory]
    [InlineData("a setting that restarts all pods", "memoryGuard: false")]
    [InlineData("a setting that restarts nothing", "config: { maxmemory-samples: \"7\" }")]
    [InlineData("TLS is switched on beside plain text", "tls: { plainText: true }")]
    [InlineData("new passwords of RedisInfra's own users", "systemUsersRevision: second")]
    public Task Up_Change_LosesNothing(string change, string lines) =>
        ThroughAsync($"change: {change}", 0, () => UpAsync(lines));

    [LabFact]
    public Task Up_MemoryAndPlacementWithTls_LosesNothing()
    {
        Project.Write("tls: { plainText: true }");
        return ThroughAsync("change: memory and placement, with TLS", 0, async () =>
        {
            Project.Set("orders.resources.memory", "160Mi");
            Project.Set("orders.placement.topologyKey", "topology.kubernetes.io/zone");
            (await Project.UpAsync()).Succeeded().Says("6 pods restarted");
        });
    }

    [LabFact]
    public Task Up_LargerVolumes_LosesNothing() =>
        ThroughAsync("change: larger volumes", 0, () => UpAsync(claims: "size: 200Mi"));

    [LabFact]
    public Task Up_OutAndIn_LosesNothing() => ThroughAsync("change: 3 to 4 to 3 shards", 0, async () =>
    {
        await UpAsync(shards: "4");
        await UpAsync();
    });

    /// <summary>Clients have only learned the addresses of the fourth shard from the cluster.</summary>
    [LabFact]
    public Task Up_ShardReturnsAndRestarts_LosesNothing() =>
        ThroughAsync("change: a shard is removed, added again, and restarted", 0, async () =>
        {
            await UpAsync(shards: "4");
            await UpAsync();
            await UpAsync(shards: "4");
            await UpAsync("memoryGuard: false", shards: "4");
            await UpAsync("memoryGuard: false");
        });

    [LabFact]
    public async Task Up_NewerRedis_LosesNothing()
    {
        string[] images = [Image("7.2"), $"image: {Images.Redis}"];
        Project.Write($"image: {Lab.OldRedisImage}");
        await ThroughAsync("change: Redis 7.0 to 7.2 to 8", 0, async () =>
        {
            foreach (var image in images)
                (await UpAsync(image)).Says("6 pods restarted");
        });
        Assert.Contains("redis_version:8.", await Project.RedisAsync("orders-0-0", "INFO server"));
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }
}
