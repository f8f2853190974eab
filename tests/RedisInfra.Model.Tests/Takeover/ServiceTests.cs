using System.Text.Json.Nodes;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Model.Tests.Takeover.Planning;

namespace RedisInfra.Model.Tests.Takeover;

public class ServiceTests
{
    private const string Redis = """{ "name": "tcp-redis", "port": 7000, "targetPort": "redis", "nodePort": 30001 }""";
    private const string Sentinel = """{ "name": "tcp-sentinel", "port": 26379 }""";

    private static readonly AliasRoutes s_routes = new(
        ["old"], "shop", "cluster.local", Route("new", "haproxy", 6379, "write"),
        Route("new-sentinel", "sentinel", 26379, "sentinel"));

    private static readonly PodDirectory s_directory = new(
        "shop", [Pod("old-0", "old", "10.0.0.1"), Pod("other-0", "other", "10.0.0.2")],
        [Service(Redis), Service(Redis, name: "other")]);

    [Fact]
    public void Spec_DataPort_KeepsItsNumbers_AndLosesTheOldSelectorAndMetrics() => Assert.Equal(
        """{"selector":{"instance":"new","name":"haproxy","app":null},"ports":[{"name":"tcp-redis","port":7000,"""
        + """ "targetPort":6379,"nodePort":30001}],"publishNotReadyAddresses":null}""".TrimStart(),
        Plan(Service($$"""{{Redis}}, { "name": "http-metrics", "port": 9000 }""")).Spec().ToJsonString());

    [Fact]
    public void Spec_DataAndSentinels_SelectsBothByNamedPorts_AndIsThenDone()
    {
        var service = Service($"{Redis}, {Sentinel}");

        var spec = Plan(service).Spec();
        service = Service(spec["ports"]!.ToJsonString().Trim('[', ']')) with
        {
            Selector = spec["selector"]!.AsObject().Where(label => label.Value is not null)
                .ToDictionary(label => label.Key, label => $"{label.Value}"),
        };

        Assert.Equal(["sentinel", "write"], ServicePort.Read(service).Select(port => port.Target));
        Assert.True(Plan(service, isTls: null).IsDone);
    }

    [Fact]
    public void Changes_TlsOrSentinelsThatTheDeploymentLacks_AreNamed() => Assert.Equal(
        ["shop/old loses its port 26379", "they can't use TLS at shop/old:7000"],
        new AliasPlan(s_routes with { Sentinels = null }, ("shop", "old"), Service($"{Redis}, {Sentinel}"), true)
            .Changes);

    [Fact]
    public void Spec_InAnotherNamespace_IsADnsAlias() => Assert.Equal(
        "new.shop.svc.cluster.local",
        (string?)new AliasPlan(s_routes, ("far", "old"), Service(Redis), false).Spec()["externalName"]);

    [Theory]
    [InlineData("""{ "port": 22121 }, { "port": 22122 }""", false, "several pools")]
    [InlineData(Redis, true, "the Redis shop")]
    public void Refusal_SeveralPoolsOrAnOperator_SaysSo(string ports, bool hasOwner, string why) =>
        Assert.Contains(why, Plan(Service(ports) with { Owner = hasOwner ? new("Redis", "shop") : null }).Refusal);

    [Theory]
    [InlineData(26379)]
    [InlineData(16379)]
    [InlineData(22222)]
    [InlineData(9121)]
    public void Spec_PoolAtAnyPort_LeadsToTheData_AndIsThenDone(int port)
    {
        var old = Service($$"""{ "name": "pool", "port": {{port}} }, { "name": "stats", "port": 9000 }""");
        var switched = Service($$"""{ "name": "pool", "port": {{port}}, "targetPort": 6379 }""") with
        {
            Selector = s_routes.Data!.Selector,
        };

        var plan = new AliasPlan(s_routes, ("shop", "old"), old, isTls: false, poolPorts: [port]);

        Assert.True(plan is { Refusal: null, Changes: [], HasSentinelClients: false });
        Assert.Equal(6379, (int)Assert.Single(plan.Spec()["ports"]!.AsArray())!["targetPort"]!);
        Assert.True(Plan(switched, isTls: null).IsDone);
    }

    [Theory]
    [InlineData(26379)]
    [InlineData(16379)]
    public void Refusal_SecondPoolAtAnyPort_SaysSo(int port)
    {
        var service = Service($$"""{ "port": 22121 }, { "port": {{port}} }""");

        var plan = new AliasPlan(s_routes, ("shop", "old"), service, isTls: false, poolPorts: [22121, port]);

        Assert.Contains("several pools", plan.Refusal);
    }

    [Theory]
    [InlineData("main", 26379)]
    [InlineData("main", 16379)]
    [InlineData("metrics", 22121)]
    [InlineData("sentinel", 22121)]
    public void Spec_NewAliasOfAnyPool_HasItsPort_AndFollowsAChangeOfThePort(string pool, int port)
    {
        var routes = s_routes with { Data = Route("new", "twemproxy", port, pool), Sentinels = null };
        var changed = routes with { Data = Route("new", "twemproxy", 7000, pool) };

        var ports = new AliasPlan(routes, ("shop", "old"), null, null).Spec()["ports"]![0]!;
        var next = new AliasPlan(changed, ("shop", "old"), Service(ports.ToJsonString()), null).Spec()["ports"]![0]!;

        Assert.Equal((port, port), ((int)ports["port"]!, (int)ports["targetPort"]!));
        Assert.Equal((port, 7000), ((int)next["port"]!, (int)next["targetPort"]!));
    }

    [Fact]
    public void Refusal_OurOwnPoolAtThePortOfSentinels_IsNone()
    {
        var service = Service("""{ "port": 26379 }""") with
        {
            Labels = new Dictionary<string, string> { ["app.kubernetes.io/managed-by"] = "redisinfra" },
            Selector = new Dictionary<string, string> { ["app.kubernetes.io/name"] = "twemproxy" },
        };

        Assert.Null(new AliasPlan(s_routes with { Sentinels = null }, ("shop", "old"), service, false).Refusal);
    }

    [Fact]
    public void ServicesOf_PoolAtThePortOfTheClusterBus_FindsItsServiceAndItsPod()
    {
        var directory = new PodDirectory(
            "shop", [Pod("proxy-0", "old", "10.0.0.1")], [Service("""{ "port": 16379 }""")]);
        var source = new Installation([], [], new("alpha", []) { Listen = "0.0.0.0:16379" });

        Assert.Equal(["old"], directory.ServicesOf(source));
        Assert.Single(directory.Locate(new("old", 16379)));
    }

    [Theory]
    [InlineData("10.0.0.1", 6379, "old-0:6379")]
    [InlineData("old-0.nodes.shop.svc.cluster.local.", 6379, "old-0:6379")]
    [InlineData("old.shop.svc", 7000, "old-0:6379")]
    [InlineData("old-0.nodes.far.svc", 6379, "")]
    [InlineData("old.example.org", 7000, "")]
    public void Locate_AnAddress_GivesItsPodInThisNamespace(string host, int port, string pods) =>
        Assert.Equal(pods, string.Join(' ', s_directory.Locate(new(host, port))));

    [Fact]
    public void MayClose_NotAHost_NorAPodWhoseProbeNeedsThePort()
    {
        var probed = Pod("old-1", "old", "10.0.0.3") with { HasTcpLivenessProbe = true };
        var directory = s_directory with { Pods = [.. s_directory.Pods, probed] };
        ServerLocation[] places =
            [new("old-0", 6379, IsPod: true), new("old-1", 6379, IsPod: true), new("old-0", 6379)];

        Assert.Equal([true, false, false], places.Select(directory.MayClose));
    }

    [Fact]
    public void Check_AnAliasOfOtherServers_IsRefused_AndTheForgottenServiceIsNamed()
    {
        var other = s_directory.Service("other");
        var rules = new SourceClientRules(
            new("shop"), new([TakeoverPlannerTests.Master("old-0")], []), s_directory,
            [new("shop", "other", other, IsForeign: true, Plan(other!))]);

        var found = rules.Check(needsOtherCa: false);

        Assert.Contains("it leads to other-0", Assert.Single(found.Refusals).Text);
        Assert.Empty(found.Changes);
        Assert.Contains("the Service old isn't in serviceAliases", Assert.Single(found.Notes));
    }

    [Fact]
    public void Check_AnAliasOfThePredecessorIsForgotten_IsRefused()
    {
        var directory = s_directory with { Services = [Service(Redis) with { IsAlias = true }] };
        var rules = new SourceClientRules(new("shop"), new([TakeoverPlannerTests.Master("old-0")], []), directory, []);

        Assert.Contains("the alias old would stay", Assert.Single(rules.Check(needsOtherCa: false).Refusals).Text);
    }

    private static AliasPlan Plan(ServiceInfo service, bool? isTls = false) =>
        new(s_routes, ("shop", "old"), service, isTls);

    private static AliasRoute Route(string service, string name, int port, string podPort) => new(
        service, new SortedDictionary<string, string> { ["instance"] = "new", ["name"] = name },
        [new(podPort, port, $"{port}")], podPort);

    private static ServiceInfo Service(string ports, string name = "old")
    {
        var manifests = JsonNode.Parse($"[{ports}]")!.AsArray().OfType<JsonObject>().ToList();
        var servicePorts = manifests.Select(
            port => new ServicePort($"{port["name"]}", (int)port["port"]!, $"{port["targetPort"] ?? port["port"]}"));
        return new(name, App(name), [.. servicePorts]) { PortManifests = manifests };
    }

    private static PodInfo Pod(string name, string app, string ip) => new(name, App(app))
    {
        Owner = new("StatefulSet", app),
        Hostname = name,
        Subdomain = "nodes",
        Ports = [new("redis", 6379, "")],
        Ips = [ip],
    };

    private static Dictionary<string, string> App(string name) => new() { ["app"] = name };
}
