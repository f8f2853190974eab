using System.Text.Json;
using Pulumi;
using Pulumi.Testing;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Shared;

namespace RedisInfra.Stacks.Tests;

/// <summary>The rule with which <c>status</c> ends, applied to what stack files really declare.</summary>
[Collection("PULUMI_CONFIG")]
public sealed class ProductionChecklistTests
{
    private const string Admitted = "metricsClients: [ { namespace: monitoring } ]";
    private const string Secured = $"protect: true, tls: {{}}, monitoring: {{}}, {Admitted}";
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

    [Theory]
    [InlineData("topology: cluster, monitoring: {}", true)]
    [InlineData("topology: zookeeper, monitoring: {}", true)]
    [InlineData($"{Twemproxy}, monitoring: {{}}, pools: {{ a: {{ shards: 2, replicasPerShard: 1 }} }}", true)]
    [InlineData($"topology: cluster, monitoring: {{ alerts: false }}, {Admitted}", true)]
    [InlineData("topology: cluster, monitoring: {}, networkPolicy: false", false)]
    [InlineData($"topology: cluster, monitoring: {{}}, {Admitted}, stopped: true", false)]
    public async Task FindGaps_MonitoringIsDeclared_NeedsAlertsAndAReader(string settings, bool lacksMonitoring) =>
        Assert.Equal(lacksMonitoring, (await FindGapsAsync($"one: {{ {settings} }}")).Contains("monitoring"));

    [Fact]
    public async Task FindGaps_PrometheusRuleIsNotFound_LacksMonitoringUnlessItWasUnreadable()
    {
        var (declaration, _) = await DeclareAsync($"one: {{ topology: cluster, {Secured} }}");
        var unreadable = new Gap(Kinds.PrometheusRule, Name: null, "no answer");

        Assert.Contains("PrometheusRule is missing", RiskWith());
        Assert.Contains("Prometheus operator", RiskWith(unreadable with { IsNotServed = true }));
        Assert.Null(RiskWith(unreadable));

        string? RiskWith(params Gap[] gaps) => ProductionChecklist
            .FindGaps(declaration, new(DateTimeOffset.UnixEpoch) { Gaps = [.. gaps] }, isProtected: true, [])
            .SingleOrDefault(gap => gap.Item == "monitoring")?.Risk;
    }

    /// <summary>The items that are missing when all declared objects exist.</summary>
    private static async Task<List<string>> FindGapsAsync(string yaml, params Prediction[] predictions)
    {
        var (declaration, isProtected) = await DeclareAsync(yaml);
        var objects = declaration.Objects.Select(declared => new ObservedObject(declared.Kind, declared.Name, "", []));
        var observation = new Observation(DateTimeOffset.UnixEpoch) { Objects = [.. objects] };
        var gaps = ProductionChecklist.FindGaps(declaration, observation, isProtected, predictions);
        return [.. gaps.Select(gap => gap.Item)];
    }

    private static async Task<(Declaration Declaration, bool IsProtected)> DeclareAsync(string yaml)
    {
        var mocks = new DeclarationMocks();
        var isProtected = false;
        await Deployment.TestAsync(mocks, new TestOptions { IsPreview = true }, async () =>
        {
            var deployment = Assert.Single(await Stack.ReadAsync(Stack.DeploymentsOf(yaml)));
            isProtected = deployment.Protect is true;
            _ = deployment.Declare().ToList();
        });
        return (mocks.Declared!, isProtected);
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
