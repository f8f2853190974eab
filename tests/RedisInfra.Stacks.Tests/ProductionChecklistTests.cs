using System.Text.Json;
using Pulumi;
using Pulumi.Testing;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Shared;

namespace RedisInfra.Stacks.Tests;

/// <summary>The rule with which <c>status</c> ends, applied to what stack files really declare.</summary>
[Collection("PULUMI_CONFIG")]
public sealed class ProductionChecklistTests
{
    private const string Secured = "protect: true, tls: {}, monitoring: {}";
    private const string Twemproxy = "topology: twemproxy, proxy: { image: 'registry.example/twemproxy:0.5.0' }";

    [Fact]
    public async Task FindGaps_ProductionStackOfTheRepository_HasNone() =>
        Assert.Empty(await FindGapsAsync(File.ReadAllText(Stack.TextFile("../../../Pulumi.prod.yaml"))));

    [Theory]
    [InlineData("topology: cluster", "backups tls monitoring protect")]
    [InlineData("topology: cluster, tls: { plainText: true }", "backups tls monitoring protect")]
    [InlineData($"topology: cluster, {Secured}, replicasPerShard: 0", "backups spread")]
    [InlineData($"topology: sentinel, {Secured}", "backups")]
    [InlineData($"topology: sentinel, {Secured}, placement: {{ faultTolerance: none }}", "backups spread")]
    [InlineData($"topology: standalone, {Secured}", "backups")]
    [InlineData($"{Twemproxy}, {Secured}, pools: {{ a: {{ shards: 2 }} }}", "backups spread")]
    [InlineData($"{Twemproxy}, {Secured}, pools: {{ a: {{ shards: 2, replicasPerShard: 1 }} }}", "backups")]
    [InlineData("topology: zookeeper", "tls monitoring protect")]
    [InlineData($"topology: zookeeper, {Secured}", "")]
    public async Task FindGaps_EachTopology_OnlyHasWhatApplies(string settings, string items) =>
        Assert.Equal(items, string.Join(' ', await FindGapsAsync($"one: {{ {settings} }}")));

    [Theory]
    [InlineData("zone", null, true)]
    [InlineData("node", null, false)]
    [InlineData("node", "n1", true)]
    public async Task FindGaps_OneFailureStopsIt_LacksSpreadUnlessOnlyAZoneIsAccepted(
        string tolerance, string? node, bool lacksSpread)
    {
        var outage = new Prediction(node, "z1", FailureOutcome.Stops, "no majority");

        var items = await FindGapsAsync(
            $"one: {{ topology: cluster, placement: {{ faultTolerance: {tolerance} }} }}", outage);

        Assert.Equal(lacksSpread, items.Contains("spread"));
    }

    private static async Task<List<string>> FindGapsAsync(string yaml, params Prediction[] predictions)
    {
        var mocks = new DeclarationMocks();
        var isProtected = false;
        await Deployment.TestAsync(mocks, new TestOptions { IsPreview = true }, async () =>
        {
            var deployment = Assert.Single(await Stack.ReadAsync(Stack.DeploymentsOf(yaml)));
            isProtected = deployment.Protect is true;
            _ = deployment.Declare().ToList();
        });
        return [.. ProductionChecklist.FindGaps(mocks.Declared!, isProtected, predictions).Select(gap => gap.Item)];
    }

    private sealed class DeclarationMocks : IMocks
    {
        public Declaration? Declared { get; private set; }

        public Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args)
        {
            if (args.Inputs.TryGetValue(Declaration.InputName, out var declaration))
                Declared = SpecJson.Read<Declaration>(JsonSerializer.SerializeToNode(declaration));
            return Task.FromResult<(string?, object)>((args.Name, args.Inputs));
        }

        public Task<object> CallAsync(MockCallArgs args) => throw new InvalidOperationException(args.Token);
    }
}
