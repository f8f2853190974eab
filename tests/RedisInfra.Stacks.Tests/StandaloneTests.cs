using RedisInfra.Components;

namespace RedisInfra.Stacks.Tests;

public sealed class StandaloneTests
{
    [Fact]
    public async Task Read_EveryKey_IsTaken()
    {
        var args = await Args(Stack.TextOf("standalone-every-key"));

        Assert.Equal(RedisStandaloneWorkload.Deployment, args.Workload);
        Assert.IsType<DataStorage.Claims>(args.Storage);
        Assert.Equal((AofSync.BySystem, true), (args.Persistence.AppendOnly, args.Persistence.Snapshots));
        Assert.Equal(
            [
                new RedisSnapshotRule(TimeSpan.FromMinutes(15), 1),
                new RedisSnapshotRule(TimeSpan.FromSeconds(30), 500),
            ],
            args.Persistence.SnapshotRules.AsEnumerable());
        Assert.Equal(RedisServiceType.LoadBalancer, args.Service.Type);
        Assert.NotNull(args.Service.ClientAffinity);
        Assert.Equal(RedisIpFamilyPolicy.PreferDualStack, args.Service.IpFamilyPolicy);
        Assert.Equal(
            [new RedisModule("/modules/search.so", "TIMEOUT 100"), new RedisModule("/modules/json.so")], args.Modules);
        Assert.NotNull(args.Password);
        Assert.NotNull(args.MaxMemoryPercent);
        Assert.Equal("dedicated", await Inputs.KnownAsync(Assert.Single(args.Pod.Tolerations).Key));
    }

    [Fact]
    public async Task Read_SmallFile_LeavesTheRestToTheDefaults()
    {
        var args = await Args("""{ "a": { "topology": "standalone" } }""");

        Assert.Equal(RedisStandaloneWorkload.StatefulSet, args.Workload);
        Assert.Equivalent(new RedisPersistence(), args.Persistence, strict: true);
        Assert.Null(args.Service.ClientAffinity);
    }

    [Theory]
    [InlineData("""{ "appendOnly": "off", "snapshots": false }""", AofSync.Off, false)]
    [InlineData("""{ "appendOnly": "off" }""", AofSync.Off, true)]
    [InlineData("""{ "appendOnly": "always", "snapshots": false }""", AofSync.Always, false)]
    [InlineData("""{ "appendOnly": "system" }""", AofSync.BySystem, false)]
    [InlineData("""{ "snapshots": [{ "after": "15m", "changes": 1 }] }""", AofSync.EverySecond, true)]
    public async Task Read_Persistence_IsTheOneThatIsSaid(string text, AofSync sync, bool hasSnapshots)
    {
        var args = await Args($$"""{ "a": { "topology": "standalone", "persistence": {{text}} } }""");

        Assert.Equal((sync, hasSnapshots), (args.Persistence.AppendOnly, args.Persistence.Snapshots));
    }

    /// <summary>The example is what the scenario says.</summary>
    [Fact]
    public async Task Read_Scenario_IsADeploymentOnNfs()
    {
        var args = await Stack.ScenarioAsync<RedisStandaloneArgs>("standalone-on-nfs");

        Assert.Equal(RedisStandaloneWorkload.Deployment, args.Workload);
        Assert.IsType<DataStorage.Nfs>(args.Storage);
        Assert.Equal((AofSync.EverySecond, true), (args.Persistence.AppendOnly, args.Persistence.Snapshots));
        Assert.Equal(RedisServiceType.NodePort, args.Service.Type);
    }

    private static Task<RedisStandaloneArgs> Args(string redis) => Stack.ArgsAsync<RedisStandaloneArgs>(redis);
}
