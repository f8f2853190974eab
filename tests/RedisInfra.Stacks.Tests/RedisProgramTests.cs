using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using Pulumi.Testing;
using Pulumi.Utilities;

namespace RedisInfra.Stacks.Tests;

/// <summary>The program as a host runs it, with its configuration where hosts put it.</summary>
[Collection("PULUMI_CONFIG")]
public sealed class RedisProgramTests
{
    [Fact]
    public async Task Declare_TwoDeployments_GivesTheirOutputs()
    {
        var (_, outputs) = await RunAsync(new()
        {
            ["redis-infra:redis"] = """{ "orders": { "password": "a-password-of-some-length" }, "carts": {} }""",
            ["redis-infra:images"] = """{ "redis": "lab/redis:7.0-debian12" }""",
            ["kubernetes:namespace"] = "data",
        });

        var endpoints = (Dictionary<string, Output<string>>)outputs["endpoints"]!;
        Assert.Equal(["carts", "orders"], endpoints.Keys.Order(StringComparer.Ordinal));
        Assert.Equal("orders.data.svc:6379", await OutputUtilities.GetValueAsync(endpoints["orders"]));
        var connections = (Dictionary<string, Output<string>>)outputs["connectionStrings"]!;
        Assert.Equal(
            "orders.data.svc:6379,keepAlive=10,password=a-password-of-some-length",
            await OutputUtilities.GetValueAsync(connections["orders"]));
        Assert.True(await Output.IsSecretAsync(connections["orders"]));
    }

    [Fact]
    public async Task Read_Protect_IsAnOptionOfThatDeploymentOnly()
    {
        var deployments = await Stack.ReadAsync("""{ "carts": {}, "orders": { "protect": true } }""");

        Assert.Equal([null, true], deployments.Select(deployment => deployment.Protect));
    }

    /// <summary>As kubectl does.</summary>
    [Theory]
    [InlineData(null, "shop")]
    [InlineData("other", "default")]
    public async Task Declare_NoNamespace_ThatOfTheContext(string? context, string expected)
    {
        var path = Path.GetTempFileName();
        await File.WriteAllTextAsync(path, """
            apiVersion: v1
            kind: Config
            current-context: own
            clusters: [{ name: k, cluster: { server: "https://k:6443" } }]
            contexts:
            - { name: own, context: { cluster: k, user: u, namespace: shop } }
            - { name: other, context: { cluster: k, user: u } }
            """);
        var config = new Dictionary<string, string>
        {
            ["redis-infra:redis"] = """{ "carts": {} }""",
            ["kubernetes:kubeconfig"] = path,
        };
        if (context is not null)
            config["kubernetes:context"] = context;

        var (_, outputs) = await RunAsync(config);

        File.Delete(path);
        var endpoints = (Dictionary<string, Output<string>>)outputs["endpoints"]!;
        Assert.Equal($"carts.{expected}.svc:6379", await OutputUtilities.GetValueAsync(endpoints["carts"]));
    }

    [Theory]
    [InlineData("cluster")]
    [InlineData("standalone")]
    public async Task Declare_PasswordSecret_ThePasswordIsTheOneInIt(string topology)
    {
        var (_, outputs) = await RunAsync(OfSecret(topology, "redis-password"));

        var connections = (Dictionary<string, Output<string>>)outputs["connectionStrings"]!;
        Assert.EndsWith(",password=short", await OutputUtilities.GetValueAsync(connections["orders"]));
        Assert.True(await Output.IsSecretAsync(connections["orders"]));
    }

    private static Dictionary<string, string> OfSecret(string topology, string key) => new()
    {
        ["redis-infra:redis"] = $$"""
            { "orders": { "topology": "{{topology}}", "passwordSecret": { "name": "shop", "key": "{{key}}" } } }
            """,
        ["kubernetes:namespace"] = "data",
    };

    [Fact]
    public async Task Declare_Twemproxy_GivesAnEndpointForEachPool()
    {
        var (resources, outputs) = await RunAsync(new()
        {
            ["redis-infra:redis"] = """
                { "sessions": {
                    "topology": "twemproxy", "pools": { "alpha": { "shards": 2 }, "beta": { "port": 22122 } } } }
                """,
            ["redis-infra:images"] = """{ "redis": "lab/redis:7.0", "twemproxy": "lab/twemproxy:0.5" }""",
        });

        var endpoints = (Dictionary<string, Output<string>>)outputs["endpoints"]!;
        Assert.Equal(["sessions/alpha", "sessions/beta"], endpoints.Keys.Order(StringComparer.Ordinal));
        Assert.Equal(
            "sessions.default.svc:22122", await OutputUtilities.GetValueAsync(endpoints["sessions/beta"]));
        Assert.Contains(resources, resource => resource.GetResourceName() == "sessions-alpha");
    }

    [Fact]
    public async Task Declare_Standalone_GivesItsOutputs()
    {
        var (resources, outputs) = await RunAsync(new()
        {
            ["redis-infra:redis"] = """
                { "session": { "topology": "standalone", "password": "a-password-of-some-length" }, "carts": {} }
                """,
        });

        var connections = (Dictionary<string, Output<string>>)outputs["connectionStrings"]!;
        Assert.Equal(["carts", "session"], connections.Keys.Order(StringComparer.Ordinal));
        Assert.Equal(
            "session.default.svc:6379,keepAlive=10,password=a-password-of-some-length",
            await OutputUtilities.GetValueAsync(connections["session"]));
        Assert.Contains(resources, resource => resource.GetResourceName() == "session-server");
    }

    [Fact]
    public async Task Declare_RefusedFile_SaysWhyAndDeclaresNothing()
    {
        var failure = await Assert.ThrowsAnyAsync<Exception>(() => RunAsync(new()
        {
            ["redis-infra:redis"] = """{ "orders": { "shards": 2 } }""",
        }));

        Assert.Contains("RI2003 Pulumi.dev.yaml: redis-infra:redis.orders.shards: ", failure.ToString());
    }

    [Theory]
    [InlineData("""["aws", "kubernetes"]""", "RI2015")]
    [InlineData("""["*"]""", "RI2015")]
    [InlineData("""["aws"]""", null)]
    public async Task Declare_DefaultProvidersAreDisabled_IsRefusedIfOneIsNeeded(string disabled, string? code)
    {
        var failure = await Record.ExceptionAsync(() => RunAsync(new()
        {
            ["redis-infra:redis"] = """{ "orders": {} }""",
            ["pulumi:disable-default-providers"] = disabled,
        }));

        Assert.Equal(code, failure?.Message.Split(' ')[0]);
    }

    [Fact]
    public async Task Declare_NamesThatMeet_RefusedAllAtOnce()
    {
        var failure = await Assert.ThrowsAsync<AggregateException>(() => RunAsync(new()
        {
            ["redis-infra:redis"] = """
                { "cache": { "topology": "sentinel" }, "cache-read": { "topology": "standalone" },
                  "orders": {}, "orders-1": { "topology": "standalone" },
                  "orders-2": { "topology": "standalone", "namespace": "other" } }
                """,
        }));

        Assert.Equal(
            ["RI2026 RedisStandalone \"cache-read\"", "RI2026 RedisStandalone \"orders-1\""],
            failure.InnerExceptions.Select(one => one.Message.Split(':')[0]).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Declare_ConfigThatIsText_SaysWhatItShouldBe()
    {
        var failure = await Assert.ThrowsAnyAsync<Exception>(
            () => RunAsync(new() { ["redis-infra:redis"] = "three shards" }));

        Assert.Contains("RI1102 Pulumi.dev.yaml: redis-infra:redis: ", failure.ToString());
        Assert.Contains("\"three shards\"", failure.ToString());
    }

    private static async Task<(ImmutableArray<Resource> Resources, IDictionary<string, object?> Outputs)> RunAsync(
        Dictionary<string, string> config)
    {
        // Not the one of whoever runs the tests.
        config.TryAdd("kubernetes:kubeconfig", "/none");
        Environment.SetEnvironmentVariable("PULUMI_CONFIG", JsonSerializer.Serialize(config));
        try
        {
            return await Deployment.TestAsync(
                new EchoMocks(), new TestOptions { IsPreview = false, StackName = "dev" }, RedisProgram.DeclareAsync);
        }
        finally
        {
            Environment.SetEnvironmentVariable("PULUMI_CONFIG", null);
        }
    }

    private sealed class EchoMocks : IMocks
    {
        public Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args)
        {
            var isPassword = args.Type!.EndsWith("Password", StringComparison.Ordinal);
            if (args.Type == "redisinfra:index:ExistingPassword")
                return Task.FromResult<(string?, object)>((args.Name, args.Inputs.Add("current", "short")));

            return Task.FromResult<(string?, object)>(
                (args.Name, isPassword ? args.Inputs.Add("result", "generated") : args.Inputs));
        }

        public Task<object> CallAsync(MockCallArgs args) =>
            throw new InvalidOperationException("nothing here calls functions");
    }
}
