using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Stacks.Tests;

/// <summary>
/// The schema agrees with the reader. <see cref="Stack.ReadAsync"/> also gives it every file that any test reads.
/// </summary>
public sealed partial class StackFileSchemaTests
{
    private const string Orders = "/config/redis-infra:redis/orders";
    private const string UnknownKey = "zzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzz";

    private static readonly string s_root = Path.GetFullPath(Stack.TextFile("../../.."));
    private static readonly string s_schema = Path.Combine(s_root, "docs", "stack-file.schema.json");

    public static TheoryData<string> Files =>
    [
        .. new[] { "", "examples/stacks" }
            .SelectMany(folder => Directory.GetFiles(Path.Combine(s_root, folder), "Pulumi.*.yaml"))
            .Select(file => Path.GetRelativePath(s_root, file)),
    ];

    public static TheoryData<string> Topologies => [.. StackTopology.All.Select(topology => topology.Word)];

    [Fact]
    public void Schema_Always_IsWhatTheArgumentsSay() =>
        Stack.CheckFile(s_schema, new StackFileSchema(new StackKeys()).Text());

    [Theory]
    [MemberData(nameof(Files))]
    public void Example_Always_NamesTheSchemaAndIsAccepted(string name)
    {
        var file = Path.Combine(s_root, name);
        var text = File.ReadAllText(file);

        var schema = Path.GetRelativePath(Path.GetDirectoryName(file)!, s_schema).Replace('\\', '/');
        // Without the empty line, Pulumi would add its encryptionsalt above the comment, which editors then ignore.
        Assert.StartsWith($"# yaml-language-server: $schema={schema}\n\n", text);
        Assert.Empty(Editor.FindErrors(Stack.JsonOf(text)));
    }

    [Theory]
    [InlineData("{ password: { secure: abc }, users: [{ name: app, password: { secure: abc } }] }")]
    [InlineData("{ config: { timeout: 5, loglevel: { secure: abc } }, allowDataLoss: [{ secure: abc }] }")]
    [InlineData("{ engine: { secure: abc }, nodeTimeout: { secure: abc }, resources: { cpu: 1.5, memory: 1Gi } }")]
    [InlineData("{ topology: { secure: abc }, sentinels: 3 }")]
    [InlineData("{ topology: sentinel, proxy: none, pod: { userId: none } }")]
    [InlineData("{ persistence: { snapshots: true } }")]
    [InlineData("{ persistence: { snapshots: [{ after: .5h, changes: 1 }] } }")]
    public void Deployment_WithAnUnusualValue_IsAccepted(string deployment) => Assert.Empty(FindErrors(deployment));

    [Theory]
    [InlineData("{ encryptionsalt: abc, secretsprovider: passphrase, config: { 'aws:region': a, 'shop:size': [1] } }")]
    [InlineData("{ config: { 'kubernetes:context': 1, 'kubernetes:kubeconfig': { secure: abc } } }")]
    [InlineData("{ config: { 'redis-infra:redis': '{}', 'redis-infra:images': { secure: abc } } }")]
    [InlineData("{ config: { 'redis-infra:redis': { secure: abc } } }")]
    [InlineData("{ environment: [shared], config: { 'redis-infra:redis': { orders: { sentinels: 5 } } } }")]
    [InlineData("{ config: null }")]
    public void File_WithWhatPulumiAllows_IsAccepted(string file) =>
        Assert.Empty(Editor.FindErrors(Stack.JsonOf(file)));

    [Theory]
    [InlineData("{ topology: cluster, shard: 3 }", "/shard")]
    [InlineData("{ storage: { claims: { sise: 1Gi } } }", "/storage/claims/sise")]
    [InlineData("{ users: [{ name: app, rule: a }] }", "/users/0/rule")]
    [InlineData("{ topology: twemproxy, pools: { a: { shard: 3 } } }", "/pools/a/shard")]
    [InlineData("{ topology: sentinel, shards: 3 }", "/shards")]
    [InlineData("{ topology: zookeeper, version: 3.9.6 }", "/version")]
    [InlineData("{ sentinels: 3 }", "/sentinels")]
    [InlineData("{ topology: clutser }", "/topology")]
    [InlineData("{ maxMemoryPolicy: lru }", "/maxMemoryPolicy")]
    [InlineData("{ shards: three }", "/shards")]
    [InlineData("{ nodeTimeout: 15 seconds }", "/nodeTimeout")]
    public void Deployment_WithAMistake_IsRejected(string deployment, string place) =>
        Assert.Contains(Orders + place, FindErrors(deployment));

    /// <summary>When the reader meets an unknown key in a group, it names all keys that it knows there.</summary>
    [Theory]
    [MemberData(nameof(Topologies))]
    public async Task Group_Always_HasTheKeysThatTheReaderKnows(string topology)
    {
        var described = new SortedSet<string>();
        var group = new StackKeys().Deployments.Single(deployment => deployment.Name == topology);
        var orders = WithUnknownKeys(group, "orders", described)!;
        orders["topology"] = topology;

        var refused = await Assert.ThrowsAsync<DiagnosticException>(
            () => Stack.ReadAsync(new JsonObject { ["orders"] = orders }.ToJsonString()));

        var known =
            from Match finding in KnownKeys().Matches(refused.Message)
            from key in finding.Groups["keys"].Value.Split(", ")
            select $"{finding.Groups["path"]}.{key}";
        Assert.Equal(described, [.. known]);
    }

    private static IReadOnlyList<string> FindErrors(string deployment) =>
        Editor.FindErrors(Stack.JsonOf($$"""config: { 'redis-infra:redis': { orders: {{deployment}} } }"""));

    /// <summary>A value with all its groups, each with an unknown key; null if the shape has no group.</summary>
    private static JsonNode? WithUnknownKeys(Shape shape, string path, ISet<string> described)
    {
        switch (shape)
        {
            case Shape.ListOf { Item: Shape.Group item }:
                return new JsonArray(WithUnknownKeys(item, $"{path}[0]", described));
            case Shape.MapOf { Item: Shape.Group item }:
                return new JsonObject { ["a"] = WithUnknownKeys(item, $"{path}.a", described) };
            case Shape.Group group:
                var value = new JsonObject { [UnknownKey] = 1 };
                foreach (var key in group.Keys)
                {
                    described.Add($"{path}.{key.Name}");
                    if (WithUnknownKeys(key.Shape, $"{path}.{key.Name}", described) is { } nested)
                        value[key.Name] = nested;
                }

                return value;
            default:
                return null;
        }
    }

    [GeneratedRegex($@"redis-infra:redis\.(?<path>\S+)\.{UnknownKey}: .* The keys here are (?<keys>[\w, ]+)\.")]
    private static partial Regex KnownKeys();
}
