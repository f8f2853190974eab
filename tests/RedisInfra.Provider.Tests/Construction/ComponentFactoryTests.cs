using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using Pulumi.Testing;
using RedisInfra.Provider.Construction;
using RedisInfra.Redis.Diagnostics;
using PropertyBag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.Provider.Tests.Construction;

/// <summary>In the JSON of inputs, "?" is unknown, and a text that starts with "!" is a secret.</summary>
public sealed class ComponentFactoryTests : IMocks
{
    private const string Storage = """ "storage": { "claims": { "size": "1Gi" } } """;
    private readonly ConcurrentBag<MockResourceArgs> _created = [];

    [Theory]
    [InlineData("RedisCluster", Storage)]
    [InlineData("RedisSentinel", Storage)]
    [InlineData("RedisStandalone", Storage)]
    [InlineData("ZookeeperEnsemble", Storage)]
    [InlineData("TwemproxyPool", $$""" "proxy": { "image": "twemproxy:0.5.0" }, "pools": { "a": { {{Storage}} } } """)]
    public async Task Construct_EachComponent_ReturnsOutputsThatDependOnItsResources(string type, string inputs)
    {
        var response = await ConstructAsync(type, Inputs($$"""{ "namespace": "shop", {{inputs}} }"""));

        Assert.EndsWith($"redisinfra:index:{type}::a", response.Urn);
        Assert.Equal(new PropertyValue("shop"), response.Outputs["namespace"]);
        Assert.NotEmpty(response.OutputDependencies["namespace"]);
    }

    [Fact]
    public async Task Construct_UnknownInputsAtAnyDepth_AreAccepted()
    {
        var response = await ConstructAsync("RedisCluster", Inputs("""
            {
              "namespace": "?", "storage": { "claims": { "size": "?" } },
              "users": [{ "name": "app", "rules": "~* +@read", "password": "?" }],
              "pod": {
                "labels": { "a": "b", "c": "?" }, "pullSecrets": ["?"],
                "volumes": [{ "name": "more", "configMap": { "name": "?" } }],
                "sidecars": [{ "name": "more", "image": "?", "env": [{ "name": "KEY", "value": "!secret" }] }]
              }
            }
            """));

        Assert.True(response.Outputs["namespace"].IsComputed);
    }

    [Fact]
    public async Task Construct_ASecretInput_StaysSecretAndKeepsItsSource()
    {
        var source = new Urn("urn:pulumi:stack::project::kubernetes:core/v1:Namespace::shop");
        var name = new PropertyValue("shop").WithSecret(true).WithDependencies([source]);

        var response = await ConstructAsync("RedisStandalone", Inputs($"{{{Storage}}}").Add("namespace", name));

        Assert.Equal(new PropertyValue("shop").WithSecret(true), response.Outputs["namespace"]);
        Assert.Contains(source, response.OutputDependencies["namespace"]);
    }

    [Fact]
    public async Task Construct_WrongInputs_AreRefusedAtOnceByTheirKeys()
    {
        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => ConstructAsync("RedisCluster", Inputs($$"""
            {
              "shards": 2, "replicasPerShard": "?", "tls": "?", "pasword": "!never shown", "namespace": "!Never Shown",
              "resources": { "memory": "much" }, "users": [{ "name": "!never-shown", "rules": "~*" }], {{Storage}}
            }
            """)));

        Assert.Equal(
            [
                "RI1101 pasword", "RI1150 replicasPerShard", "RI1150 tls", "RI1150 users[0].name",
                "RI2003 namespace", "RI2003 resources.memory", "RI2003 shards",
            ],
            refused.Diagnostics.Select(found => $"{found.Code} {found.Argument}").Order());
        Assert.DoesNotContain("never", refused.Message, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain(_created, resource => resource.Name != "parent");
    }

    [Fact]
    public async Task Construct_InputIsRefusedLater_FailsInsteadOfWaitingForItsOutputs()
    {
        var inputs = Inputs($$"""{ "password": "short", {{Storage}} }""");

        var refused = await Assert.ThrowsAnyAsync<Exception>(() => ConstructAsync("RedisStandalone", inputs));

        Assert.StartsWith("RI2011 RedisStandalone \"a\"", refused.Message);
    }

    Task<(string? id, object state)> IMocks.NewResourceAsync(MockResourceArgs args)
    {
        _created.Add(args);
        return Task.FromResult<(string?, object)>((args.Name, args.Inputs));
    }

    Task<object> IMocks.CallAsync(MockCallArgs args) => Task.FromResult<object>(args.Args);

    private static PropertyBag Inputs(string json) =>
        Value(JsonSerializer.Deserialize<JsonElement>(json)).TryGetMap(out var map) ? map : PropertyBag.Empty;

    private static PropertyValue Value(JsonElement json) => json.ValueKind switch
    {
        JsonValueKind.Object => new(json.EnumerateObject().ToImmutableDictionary(k => k.Name, k => Value(k.Value))),
        JsonValueKind.Array => new(json.EnumerateArray().Select(Value).ToImmutableArray()),
        JsonValueKind.Number => new(json.GetDouble()),
        _ => json.GetString() switch
        {
            "?" => PropertyValue.Computed,
            ['!', .. var secret] => new PropertyValue(secret).WithSecret(true),
            var text => new(text!),
        },
    };

    private async Task<ConstructResponse> ConstructAsync(
        string type, PropertyBag inputs, Func<ComponentResourceOptions>? options = null)
    {
        Task<ConstructResponse> construction = null!;
        var program = Deployment.TestAsync(this, new TestOptions { IsPreview = true }, async () =>
        {
            var given = options?.Invoke() ?? new();
            given.Parent = new ComponentResource("test:index:Parent", "parent");
            construction = ComponentFactory.ConstructAsync(new($"redisinfra:index:{type}", "a", inputs, given));
            await ((Task)construction).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        });
        await ((Task)program).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var response = await construction.WaitAsync(TimeSpan.FromMinutes(1));
        await program;
        return response;
    }
}
