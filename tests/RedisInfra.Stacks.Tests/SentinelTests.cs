using RedisInfra.Components;

namespace RedisInfra.Stacks.Tests;

public sealed class SentinelTests
{
    [Fact]
    public async Task Read_EveryKey_IsTaken()
    {
        var args = await Args("""
            { "a": {
                "topology": "sentinel", "replicas": 4, "sentinels": 7, "quorum": 3, "downAfter": "10s",
                "failoverTimeout": "2m", "minReplicasToWrite": 2, "password": "a-password-of-16-characters",
                "sentinelPassword": "another-of-16-characters", "sentinelResources": { "cpu": "10m" },
                "users": [
                    { "name": "app", "rules": "~app:* +@read", "password": "app-password-of-16" },
                    { "name": "jobs", "rules": "+ping" }],
                "sentinelUsers": [{ "name": "app", "rules": "+subscribe" }],
                "proxy": { "replicas": 3, "image": "haproxy:2.8.1", "resources": { "memory": "64Mi" } },
                "service": { "type": "LoadBalancer", "internalLoadBalancer": "azure" },
                "readService": { "type": "NodePort", "nodePort": 30001 },
                "sentinelService": { "annotations": { "x": "y" } }, "placement": { "spread": "required" },
                "storage": { "ephemeral": {} }, "persistence": { "appendOnly": "off", "snapshots": false } } }
            """);

        Assert.Equal((5, 7, 3, 2), (args.Members, args.Sentinels, args.Quorum, args.MinReplicasToWrite));
        Assert.Equal((TimeSpan.FromSeconds(10), TimeSpan.FromMinutes(2)), (args.DownAfter, args.FailoverTimeout));
        Assert.NotNull(args.Password);
        Assert.NotNull(args.SentinelPassword);
        Assert.Equal(
            [("app", true), ("jobs", false)], args.Users.Select(user => (user.Name, user.Password is not null)));
        Assert.Equal("app", Assert.Single(args.SentinelUsers).Name);
        Assert.Equal(3, args.Proxy!.Replicas);
        Assert.Equal(RedisInternalLoadBalancer.Azure, args.Proxy.WriteService.InternalLoadBalancer);
        Assert.Equal(RedisServiceType.NodePort, args.Proxy.ReadService.Type);
        Assert.NotNull(args.SentinelService.DeclaredAnnotations);
        Assert.Equal(RedisSpread.Required, args.Placement.Spread);
        Assert.IsType<RedisStorage.Ephemeral>(args.Server.Storage);
        Assert.Equivalent(RedisPersistence.None, args.Server.Persistence, strict: true);
    }

    [Fact]
    public async Task Read_SmallFile_LeavesTheRestToTheDefaults()
    {
        var args = await Args("""{ "a": { "topology": "sentinel" } }""");

        Assert.Equal((3, 3, null, null), (args.Members, args.Sentinels, args.Quorum, args.MinReplicasToWrite));
        Assert.Equal(2, args.Proxy!.Replicas);
        Assert.Null((await Args("""{ "a": { "topology": "sentinel", "proxy": "none" } }""")).Proxy);
    }

    [Fact]
    public async Task Read_FaultToleranceNone_IsTaken()
    {
        var args = await Args("""{ "a": { "topology": "sentinel", "placement": { "faultTolerance": "none" } } }""");

        Assert.Equal(RedisFaultTolerance.None, args.Placement.FaultTolerance);
    }

    /// <summary>The example is what the scenario says.</summary>
    [Fact]
    public async Task Read_Scenario_IsACacheBehindInternalLoadBalancers()
    {
        var args = await Stack.ScenarioAsync<RedisSentinelArgs>("sentinel-in-memory");

        Assert.IsType<RedisStorage.Ephemeral>(args.Server.Storage);
        Assert.All(
            new[] { args.Proxy!.WriteService, args.Proxy.ReadService, args.SentinelService },
            service => Assert.Equal(RedisInternalLoadBalancer.AwsCloudProvider, service.InternalLoadBalancer));
    }

    private static Task<RedisSentinelArgs> Args(string redis) => Stack.ArgsAsync<RedisSentinelArgs>(redis);
}
