using RedisInfra.Components;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Stacks.Tests;

public sealed class ZookeeperTests
{
    [Fact]
    public async Task Read_MaxBufferInConfig_IsRefusedBecauseItHasNoEffectThere()
    {
        var deployments = Stack.DeploymentsOf("zk: { topology: zookeeper, config: { jute.maxbuffer: '4194304' } }");

        var refusal = await Assert.ThrowsAsync<DiagnosticException>(() => Stack.ReadAsync(deployments));

        Assert.Contains("JVMFLAGS", refusal.Message);
    }

    [Fact]
    public async Task Read_EveryKey_IsTaken()
    {
        var args = await Args(Stack.TextOf("zookeeper-every-key"));

        Assert.Equal((5, true), (args.Servers, args.Metrics));
        Assert.IsType<RedisStorage.Claims>(args.Storage);
        Assert.NotNull(Assert.IsType<RedisStorage.Claims>(args.LogStorage).StorageClass);
        Assert.Equal((RedisSpread.Required, RedisServiceType.LoadBalancer), (args.Placement.Spread, args.Service.Type));
        Assert.Equal(RedisServiceType.NodePort, args.ServerServices);
        Assert.Equal([32181, 32182, 32183, 32184, 32185], args.ServerNodePorts);
        Assert.NotNull(args.Password);
        Assert.NotNull(args.Resources.CpuLimit);
        Assert.False(args.Monitoring!.Alerts);
        Assert.NotNull(args.Monitoring.Namespace);
    }

    [Fact]
    public async Task Read_SmallFile_LeavesTheRestToTheDefaults()
    {
        var args = await Args("""{ "zk": { "topology": "zookeeper" } }""");

        Assert.Equal(3, args.Servers);
        Assert.Null(args.LogStorage);
        Assert.Null(args.ServerServices);
        Assert.False(args.Metrics);
        Assert.Null(args.Monitoring);
    }

    /// <summary>The example is what the scenario says.</summary>
    [Fact]
    public async Task Read_Scenario_IsAnEnsembleWithNodePorts()
    {
        var args = await Stack.ScenarioAsync<ZookeeperEnsembleArgs>("zookeeper-on-nfs");

        Assert.Equal(3, args.Servers);
        Assert.IsType<RedisStorage.Nfs>(args.Storage);
        Assert.Equal(RedisServiceType.NodePort, args.ServerServices);
        Assert.Equal([30081, 30082, 30083], args.ServerNodePorts);
    }

    private static Task<ZookeeperEnsembleArgs> Args(string redis) => Stack.ArgsAsync<ZookeeperEnsembleArgs>(redis);
}
