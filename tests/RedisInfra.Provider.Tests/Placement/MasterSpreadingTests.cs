using System.Net;
using System.Text.Json.Nodes;
using Moq;
using Pulumi;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tests.Placement;

/// <summary>The table of zones for one member on node-a. MasterSpreaderTests has the switchovers.</summary>
public sealed class MasterSpreadingTests
{
    private const string Member = "cache-0-0";
    private const string OnlyTheNode = "node node-a a";

    private static readonly Urn s_urn = new("urn:pulumi:dev::shop::redisinfra:index:Topology::cache-topology");
    private static readonly ObservedCluster s_observed = new([]);
    private static readonly INodes s_servers = Mock.Of<INodes>();

    private readonly FakeKubernetes _cluster = new();

    private readonly FakeEngine _engine = new();

    public MasterSpreadingTests()
    {
        _cluster.Add("Node", "node-a")["metadata"]!["labels"]![Place.ZoneLabel] = "a";
        _cluster.Add("Pod", Member)["spec"] = JsonNode.Parse("""
            { "nodeName": "node-a", "volumes": [{ "name": "data", "persistentVolumeClaim": { "claimName": "data" } }] }
            """);
    }

    private string? Table =>
        _cluster.Objects.Values.SingleOrDefault(found => found.Kind() == "Secret").SecretText(PodLayout.Zones);

    [Fact]
    public async Task Run_WithoutATable_WritesItAndLeavesNoWork()
    {
        await Spreading().PreviewAsync(s_servers, s_observed, default);
        Assert.Contains("learn the zones", Assert.Single(_engine.Lines).Message);
        Assert.True(await HasWorkAsync());
        Assert.Null(Table);

        Assert.False(await RunAsync());

        Assert.Equal(OnlyTheNode, Table);
        Assert.False(await HasWorkAsync());
    }

    [Fact]
    public async Task Run_SwitchedOff_DeletesTheTable()
    {
        await RunAsync();
        Assert.True(await HasWorkAsync(isOn: false));

        await RunAsync(isOn: false);

        Assert.Null(Table);
        Assert.False(await HasWorkAsync(isOn: false));
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public async Task Run_TheSecretBelongsToOthers_LeavesItAlone(bool isOn, int warnings)
    {
        var foreign = _cluster.Add("Secret", "cache-zones", deployment: "other");

        await RunAsync(isOn);

        Assert.Contains(foreign, _cluster.Objects.Values);
        Assert.Equal(warnings, CountLines("RI5101"));
    }

    [Fact]
    public async Task Run_TheTableIsRefused_OnlyWarns()
    {
        _cluster.Refusal = new(HttpStatusCode.Forbidden, "Forbidden", "it is forbidden");

        await RunAsync();

        Assert.Equal(1, CountLines("RI5101"));
    }

    [Theory]
    [InlineData(true, OnlyTheNode, 0)]
    [InlineData(false, "", 1)]
    public async Task Run_NodesMayNotBeListed_KeepsTheTableOrWarns(bool hasTable, string table, int warnings)
    {
        if (hasTable)
            await RunAsync();
        _cluster.Forbidden = ["Node"];

        await RunAsync();

        Assert.Equal(table, Table);
        Assert.Equal(warnings, CountLines("RI5102"));
        Assert.False(await HasWorkAsync());
    }

    [Theory]
    [InlineData("topology.kubernetes.io/zone", "In", "a", 1, "volume", true)]
    [InlineData("topology.ebs.csi.aws.com/zone", "In", "a", 1, "volume", true)]
    [InlineData("topology.kubernetes.io/zone", "In", "a b", 1, "volume", false)]
    [InlineData("topology.kubernetes.io/zone", "In", "a", 2, "volume", false)]
    [InlineData("topology.kubernetes.io/zone", "NotIn", "b", 1, "volume", false)]
    [InlineData("topology.kubernetes.io/region", "In", "north", 1, "volume", false)]
    [InlineData("topology.kubernetes.io/zone", "In", "a", 1, "other", false)]
    public async Task Run_AVolume_PinsItsPodOnlyToASingleZone(
        string key, string comparison, string values, int terms, string boundVolume, bool isPinned)
    {
        var list = string.Join(',', values.Split(' ').Select(value => $"\"{value}\""));
        var rule = $$"""{ "key": "{{key}}", "operator": "{{comparison}}", "values": [{{list}}] }""";
        var selector = string.Join(',', Enumerable.Repeat($$"""{ "matchExpressions": [{{rule}}] }""", terms));
        _cluster.Add("PersistentVolumeClaim", "data")["spec"] = new JsonObject { ["volumeName"] = boundVolume };
        _cluster.Add("PersistentVolume", "volume")["spec"] = JsonNode.Parse($$"""
            { "nodeAffinity": { "required": { "nodeSelectorTerms": [{{selector}}] } } }
            """);

        await RunAsync();

        Assert.Equal(isPinned ? $"{OnlyTheNode}\npod {Member} a" : OnlyTheNode, Table);
    }

    [Fact]
    public async Task Run_VolumesMayNotBeListed_WritesTheNodes()
    {
        _cluster.Forbidden = ["PersistentVolume"];

        await RunAsync();

        Assert.Equal(OnlyTheNode, Table);
        Assert.Empty(_engine.Lines);
    }

    private int CountLines(string code) => _engine.Lines.Count(line => line.Message.Contains(code));

    private Task<bool> HasWorkAsync(bool isOn = true) => Spreading(isOn).HasWorkAsync(s_servers, s_observed, default);

    private Task<bool> RunAsync(bool isOn = true) => Spreading(isOn).RunAsync(s_servers, s_observed, default);

    private MasterSpreading Spreading(bool isOn = true)
    {
        var environment = _cluster.Environment();
        var spec = new ClusterSpec("cache", [new(Member, 0, 0, Member, 6379)]) { SpreadsMasters = isOn };
        var settings = KubernetesSettings.In(Bags.Preflight());
        return new(environment, new EngineLog(_engine), s_urn, new(spec, new ClusterAccess(), settings));
    }
}
