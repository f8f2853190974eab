namespace RedisInfra.Components.Tests.Twemproxy;

public sealed class ShardLimitTests
{
    [Theory]
    [InlineData(0, "cache-main-config", 256, 53_687_090)]
    [InlineData(1, "cache-main-0-config", 256, 53_687_090)]
    [InlineData(0, "cache-main-config", 4096, 496_605_593)]
    public async Task Shard_WithOrWithoutReplicas_HasLargerBuffersForProxies(
        int replicas, string secret, int mebibytes, long bytes)
    {
        var args = Variants.Default();
        args.Pools = [new() { ReplicasPerShard = replicas, Server = { Resources = { Memory = $"{mebibytes}Mi" } } }];

        var run = await ProxyRun.OfAsync(args);

        var conf = (string)ProxyRun.Map(run.Mocks.InputsOf(secret)["files"])["redis.conf"]!;
        Assert.Contains($"maxmemory-clients {bytes}\n", conf);
        Assert.Contains($"client-output-buffer-limit normal {bytes} 0 0 ", conf);
    }
}
