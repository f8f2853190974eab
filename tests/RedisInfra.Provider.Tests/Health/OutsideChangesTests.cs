using System.Collections.Immutable;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Contract.Errors;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Preflight;
using RedisInfra.Provider.Health;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Health;

/// <summary>What the first and the last resource of a deployment do about changes made with kubectl.</summary>
public sealed class OutsideChangesTests
{
    private static readonly Urn s_preflight = new("urn:pulumi:dev::shop::redisinfra:index:Preflight::cache-preflight");
    private static readonly Urn s_check = new("urn:pulumi:dev::shop::redisinfra:index:HealthCheck::cache-last-check");

    private readonly FakeKubernetes _cluster = new();

    [Fact]
    public async Task Check_SurplusServer_IsRefusedUntilItsCodeIsGiven()
    {
        var selector = new Dictionary<string, string> { ["app.kubernetes.io/instance"] = "cache" };
        var declaration = new Declaration([new(Kinds.StatefulSet, "cache") { Replicas = 1, Selector = selector }]);
        _cluster.Add(Kinds.StatefulSet, "cache")["spec"] = JsonNode.Parse(
            """{ "replicas": 2, "selector": { "matchLabels": { "app.kubernetes.io/instance": "cache" } } }""");
        _cluster.AddPod("cache-0");
        _cluster.AddPod("cache-1");
        var inputs = Bags.Declare(new PreflightSpec { Subject = "RedisStandalone \"cache\"" })
            .SetItem(Declaration.InputName, InputValues.Write(declaration));

        var refusal = Assert.Single(await FindRefusalsAsync(inputs, inputs));

        Assert.StartsWith("RI4921 cache-1: ", refusal);
        var code = Regex.Match(refusal, "change-[0-9a-f]{8}").Value;
        Assert.Empty(await FindRefusalsAsync(inputs, inputs.SetItem("allowDataLoss", new PropertyValue(code))));
    }

    [Fact]
    public void Describe_DeadNode_IsAboutHealth()
    {
        var finding = new Finding(HealthLevel.AtRisk, HealthErrors.NodeNotReady.At("node a"));

        Assert.EndsWith("[effect: health]", OutsideChanges.Describe(finding, finding.Message, isLoss: false));
    }

    [Fact]
    public void Describe_FindingThatARestoreOrRetentionRepairs_IsNoDrift()
    {
        Assert.False(HasEffect(SharedErrors.KeysDropped));
        Assert.False(HasEffect(SharedErrors.RestoreUnfinished));
        Assert.False(HasEffect(SharedErrors.RetentionFailing));
        Assert.True(HasEffect(BackupErrors.ScheduleFailing));

        static bool HasEffect(DiagnosticDescriptor descriptor)
        {
            var message = descriptor.At("cache-backup");
            var finding = new Finding(HealthLevel.AtRisk, message);
            return OutsideChanges.Describe(finding, message, isLoss: false) != $"{message}";
        }
    }

    [Fact]
    public async Task Create_HealthCheck_FailsWhileAnObjectIsMissing()
    {
        var provider = _cluster.Provider(new FakeEngine(), new HastyTime());
        var inputs = Bags.Declare(new Declaration([new(Kinds.Service, "cache")]), Bags.Deployment());
        var request = new CreateRequest(s_check, inputs, TimeSpan.Zero, preview: false);

        var failure = await Assert.ThrowsAsync<DiagnosticException>(() => provider.Create(request, default));

        Assert.Contains("RI4901 Service cache", failure.Message);
        _cluster.Add(Kinds.Service, "cache");
        await provider.Create(request, default);
    }

    [Theory]
    [InlineData("a a b", 1)]
    [InlineData("a b c", 0)]
    public async Task Create_HealthCheck_WarnsIfTheSchedulerHasCrowdedThePods(string nodes, int warnings)
    {
        foreach (var node in (string[])["a", "b", "c"])
            _cluster.AddNode(node);

        _cluster.Add(Kinds.StatefulSet, "cache")["spec"] = JsonNode.Parse(
            """{ "replicas": 3, "selector": { "matchLabels": { "app.kubernetes.io/instance": "cache" } } }""");
        foreach (var (ordinal, node) in nodes.Split(' ').Index())
            _cluster.AddPod($"cache-{ordinal}")["spec"]!["nodeName"] = node;
        var selector = new Dictionary<string, string> { ["app.kubernetes.io/instance"] = "cache" };
        var ensemble = new DeclaredGroup(GroupKind.Ensemble, "cache", Shards: 1, Copies: 3);
        var declaration = new Declaration([new(Kinds.StatefulSet, "cache") { Replicas = 3, Selector = selector }])
        {
            Redundancy = new Redundancy("cache", FaultTolerance.Zone, [ensemble]),
        };
        var engine = new FakeEngine();

        await _cluster.Provider(engine).Create(
            new CreateRequest(s_check, Bags.Declare(declaration, Bags.Deployment()), TimeSpan.Zero, preview: false),
            default);

        Assert.All(engine.Lines, line => Assert.Contains("RI4985 cache: If node a fails", line.Message));
        Assert.Equal(warnings, engine.Lines.Count);
    }

    private async Task<List<string>> FindRefusalsAsync(
        ImmutableDictionary<string, PropertyValue> oldInputs, ImmutableDictionary<string, PropertyValue> newInputs)
    {
        var request = new CheckRequest(s_preflight, oldInputs, newInputs, []);
        var response = await _cluster.Provider(new FakeEngine()).Check(request, default);
        return [.. (response.Failures ?? []).Select(failure => failure.Reason)];
    }
}
