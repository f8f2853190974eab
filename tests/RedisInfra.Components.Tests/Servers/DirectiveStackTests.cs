using RedisInfra.Components.Tests.Harness;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;
using static RedisInfra.Components.Tests.Harness.FakeStack;

namespace RedisInfra.Components.Tests.Servers;

/// <summary>What directives do to a running deployment.</summary>
[Trait("Category", "Default")]
public sealed class DirectiveStackTests
{
    /// <summary>A deployment that can't get cluster-databases can neither shrink with it nor have it removed.</summary>
    [Theory]
    [InlineData("cluster", "engine: valkey, shards: 4", "cluster-databases: 4")]
    [InlineData("cluster", "engine: valkey, replicasPerShard: 0", "cluster-databases: 4")]
    [InlineData("sentinel", "engine: redis", "repl-diskless-load: flushdb")]
    [InlineData("sentinel", "engine: valkey", "repl-diskless-load: flush-before-load")]
    [InlineData("twemproxy", "replicasPerShard: 1", "repl-diskless-load: flushdb")]
    public async Task Up_DirectiveThatLosesKeys_TouchesNothing(string topology, string settings, string directive)
    {
        var stack = await DeployAsync(topology, $"{Ephemeral}, {settings}");
        var before = stack.Versions;
        var refusal = $"The directive \"{directive.Split(':')[0]}\"";

        await stack.RefusesAsync($"config: {{ {directive} }}", refusal);
        await stack.RefusesAsync($"unsupportedConfig: {{ {directive} }}, cache: true", refusal);

        await stack.UpAsync();
        Assert.Equal(before, stack.Versions);
    }

    [Theory]
    [InlineData("standalone", "")]
    [InlineData("sentinel", "")]
    [InlineData("cluster", "")]
    [InlineData("twemproxy", "replicasPerShard: 0")]
    [InlineData("twemproxy", "replicasPerShard: 1")]
    public async Task Up_UnsupportedDirective_IsTriedInATestPodAndDeclaredToStatus(string topology, string settings)
    {
        const string Change = "unsupportedConfig: { aof-timestamp-enabled: 'yes' }";
        var stack = await DeployAsync(topology, settings);

        stack.Cluster.WhyNotReady = pod => new ReadinessException("Bad directive", [], isTimeout: false, pod);
        await stack.UpFailsAsync(Change, "RI4813 ", "Bad directive", "No pod was restarted");

        stack.Cluster.WhyNotReady = _ => null;
        (await stack.UpAsync(Change)).Says(" restarted");
        var health = stack.State.Values.Single(resource => $"{resource.Urn}".Contains(":HealthCheck::"));
        Assert.Equal(
            ["aof-timestamp-enabled"], health.Inputs.Read<Declaration>(SpecJson.InputName)!.UnsupportedDirectives);
    }

    [Fact]
    public async Task Up_FewerDatabasesInUnsupportedConfig_AreCheckedAgainstTheData()
    {
        var stack = await DeployAsync("standalone");
        stack.Servers.Info["db9"] = "keys=5,expires=0,avg_ttl=0";

        await stack.RefusesAsync("unsupportedConfig: { Databases: 4 }", "database");
    }

    [Theory]
    [InlineData("config: { repl-timeout: 300 }")]
    [InlineData("config: { Hash-Max-Ziplist-Entries: 64 }")]
    public async Task Up_LiveDirective_RestartsNothing(string change)
    {
        var stack = await DeployAsync("sentinel");
        var before = stack.Versions;

        await stack.UpAsync(change);

        Assert.Equal(before, stack.Versions);
    }
}
