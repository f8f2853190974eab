using RedisInfra.Cli.Takeover;
using RedisInfra.Cli.Tests.Deployed;
using RedisInfra.Cli.Tests.Secrets;
using RedisInfra.Model.Shared;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Tests.Takeover;

public sealed class FinishRunTests
{
    [Fact]
    public async Task Prepare_ClientsAreNotSwitched_IsRefusedBeforeTheStackIsRead()
    {
        using var server = new ApiServer();
        var spec = SpecJson.Write(new TakeoverSpec(new("default"), new([], "default", "cluster.local")));
        var state = new StateDocument();
        state.AddServer("orders", server.Kubeconfig);
        state.Add("redisinfra:index:DataImportCheck", "orders-check", "orders", $$"""
            { "kind": "takeover", "spec": {{spec}}, "kubernetes": { "namespace": "default", "deployment": "orders" } }
            """);
        var deployment = Assert.Single(state.Deployments);
        var takeover = deployment.FindTakeover()!;
        await using var client = await takeover.Location.ConnectAsync(default);
        var run = new FinishRun(stack: null!, deployment, takeover, client);

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => run.PrepareAsync(default));

        Assert.StartsWith("RI8045 ", refusal.Message);
    }
}
