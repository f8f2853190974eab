using System.Text.Json;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Components.Tests.Twemproxy;

public sealed class ShardLimitTests
{
    [Theory]
    [InlineData(0, "cache-main", 256, 53_687_090)]
    [InlineData(1, "cache-main-0", 256, 53_687_090)]
    [InlineData(0, "cache-main", 4096, 496_605_593)]
    public async Task Shard_WithOrWithoutReplicas_HasLargerBuffersForProxies(
        int replicas, string workload, int mebibytes, long bytes)
    {
        var args = Variants.Default();
        args.Pools = [new() { ReplicasPerShard = replicas, Server = { Resources = { Memory = $"{mebibytes}Mi" } } }];

        var run = await ProxyRun.OfAsync(args);

        var declared = run.Mocks.Requests.First(request => request.Type == "kubernetes:apps/v1:StatefulSet"
            && $"{JsonSerializer.SerializeToNode(request.Inputs)!["metadata"]!["name"]}" == workload);
        var template = JsonSerializer.SerializeToNode(declared.Inputs["spec"])!["template"]!;
        var budget = $"{template["metadata"]!["annotations"]![TemplateAnnotation.BudgetKey]}";
        Assert.Contains($"maxmemory-clients {bytes}\n", budget);
        Assert.Contains($"client-output-buffer-limit normal {bytes} 0 0 ", budget);
    }
}
