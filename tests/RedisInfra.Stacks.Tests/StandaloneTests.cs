using RedisInfra.Components;

namespace RedisInfra.Stacks.Tests;

public sealed class StandaloneTests
{
    [Fact]
    public async Task Read_EveryKey_IsTaken()
    {
        var args = await Args(Stack.TextOf("standalone-every-key"));

        Assert.Equal(RedisStandaloneWorkload.Deployment, args.Workload);
        Assert.IsType<RedisStorage.Claims>(args.Server.Storage);
        Assert.Equal(
            (RedisAofSync.BySystem, true), (args.Server.Persistence.AppendOnly, args.Server.Persistence.Snapshots));
        Assert.Equal(
            [
                new RedisSnapshotRule(TimeSpan.FromMinutes(15), 1),
                new RedisSnapshotRule(TimeSpan.FromSeconds(30), 500),
            ],
            args.Server.Persistence.SnapshotRules.AsEnumerable());
        Assert.Equal(RedisServiceType.LoadBalancer, args.Service.Type);
        Assert.NotNull(args.Service.ClientAffinity);
        Assert.Equal(RedisIpFamilyPolicy.PreferDualStack, args.Service.IpFamilyPolicy);
        Assert.Equal(
            [new RedisModule("/modules/search.so", "TIMEOUT 100"), new RedisModule("/modules/json.so")],
            args.Server.Modules);
        Assert.NotNull(args.Password);
        Assert.NotNull(args.Server.MaxMemoryPercent);
        Assert.Equal("dedicated", await Inputs.KnownAsync(Assert.Single(args.Pod.Tolerations).Key));
    }

    [Fact]
    public async Task Read_SmallFile_LeavesTheRestToTheDefaults()
    {
        var args = await Args("""{ "a": { "topology": "standalone" } }""");

        Assert.Equal(RedisStandaloneWorkload.StatefulSet, args.Workload);
        Assert.Equivalent(new RedisPersistence(), args.Server.Persistence, strict: true);
        Assert.Null(args.Service.ClientAffinity);
    }

    [Theory]
    [InlineData("""{ "appendOnly": "off", "snapshots": false }""", RedisAofSync.Off, false)]
    [InlineData("""{ "appendOnly": "off" }""", RedisAofSync.Off, true)]
    [InlineData("""{ "appendOnly": "always", "snapshots": false }""", RedisAofSync.Always, false)]
    [InlineData("""{ "appendOnly": "system" }""", RedisAofSync.BySystem, false)]
    [InlineData("""{ "snapshots": [{ "after": "15m", "changes": 1 }] }""", RedisAofSync.EverySecond, true)]
    public async Task Read_Persistence_IsTheOneThatIsSaid(string text, RedisAofSync sync, bool hasSnapshots)
    {
        var args = await Args($$"""{ "a": { "topology": "standalone", "persistence": {{text}} } }""");

        Assert.Equal((sync, hasSnapshots), (args.Server.Persistence.AppendOnly, args.Server.Persistence.Snapshots));
    }

    /// <summary>The example is what the scenario says.</summary>
    [Fact]
    public async Task Read_Scenario_IsADeploymentOnNfs()
    {
        var args = await Stack.ScenarioAsync<RedisStandaloneArgs>("standalone-on-nfs");

        Assert.Equal(RedisStandaloneWorkload.Deployment, args.Workload);
        Assert.IsType<RedisStorage.Nfs>(args.Server.Storage);
        Assert.Equal(
            (RedisAofSync.EverySecond, true), (args.Server.Persistence.AppendOnly, args.Server.Persistence.Snapshots));
        Assert.Equal(RedisServiceType.NodePort, args.Service.Type);
    }

    private static Task<RedisStandaloneArgs> Args(string redis) => Stack.ArgsAsync<RedisStandaloneArgs>(redis);
}
