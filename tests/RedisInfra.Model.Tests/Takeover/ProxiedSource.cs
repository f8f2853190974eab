using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Model.Tests.Takeover.Planning;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Tests.Takeover;

/// <summary>A master and a Sentinel that announce a Service, behind HAProxy, in a release with other proxies.</summary>
internal sealed class ProxiedSource
{
    public const string WebIp = "10.0.1.1", ServerIp = "10.0.0.1", ProxyIp = "10.0.0.2", OAuthIp = "10.0.0.3";

    private static readonly ServicePort s_redis = new("redis", 6379, "6379");
    private static readonly ServicePort s_sentinel = new("sentinel", 26379, "26379");

    private static readonly AliasRoutes s_routes = new(
        [], "shop", "cluster.local", new("new", App("new"), [s_redis], "redis"),
        new("new-sentinel", App("new-sentinel"), [s_sentinel], "sentinel"));

    public static PodDirectory Directory { get; } = new(
        "shop",
        [
            Pod("old", ServerIp), Pod("old-haproxy", ProxyIp), Pod("oauth2-proxy", OAuthIp),
            Pod("old-jobs-haproxy", "10.0.0.4"),
        ],
        [
            new("nodes", App("old"), [s_redis, s_sentinel]) { IsHeadless = true },
            new("announce-0", App("old"), [s_redis, s_sentinel]) { ClusterIps = ["10.96.0.1"] },
            new("master", App("old"), [s_redis]),
            new("sentinels", App("old"), [s_sentinel]),
            new("haproxy", App("old-haproxy"), [s_redis]),
            new("jobs", App("old-jobs-haproxy"), [s_redis]),
            new("login", App("oauth2-proxy"), [new("http", 80, "4180")]),
        ]);

    public string Alias { get; init; } = "master";

    public string Announced { get; init; } = "10.96.0.1";

    public ClientPod Web { get; init; } = WebIn("shop", "REDIS_HOST=master");

    public IReadOnlyList<ClientConnection>? AtMaster { get; init; } = [From(WebIp)];

    public IReadOnlyList<ClientConnection> AtSentinel { get; init; } = [];

    public bool IsTls { get; init; }

    public bool HasAllPods { get; init; } = true;

    public TakeoverTarget Target { get; } = new()
    {
        Topology = BackupTopology.Sentinel,
        MasterName = "old",
        Admission = new([new(Label(AdmittedPods.NamespaceNameLabel, "shop"), App("web"))], []),
    };

    public Installation Source => new(
        [
            TakeoverPlannerTests.Master("old-0") with { Clients = AtMaster },
            new(new("old-0", 26379, IsPod: true), "", InfoText.Parse(""))
            {
                Watches = "old",
                Clients = AtSentinel,
                AnnouncedHosts = [Announced],
            },
        ],
        []);

    public static ClientConnection From(string ip, string command = "get") =>
        new(ip, "default", command) { AgeSeconds = 60 };

    public static ClientPod WebIn(string @namespace, string setting) =>
        new(@namespace, "web-1", App("web")) { Ips = [WebIp], Hosts = [.. ClientPod.FindHosts(setting)] };

    public static Dictionary<string, string> Label(string key, string value) => new() { [key] = value };

    public TakeoverPlan Plan(bool allowClientChanges = false)
    {
        var service = Directory.Service(Alias);
        Alias[] aliases = [new("shop", Alias, service, true, new(s_routes, ("shop", Alias), service, isTls: false))];
        var request = new TakeoverRequest("shop") { Target = Target, AllowClientChanges = allowClientChanges };
        var pods = Directory.Pods.Select(pod => new ClientPod("shop", pod.Name, pod.Labels) { Ips = pod.Ips });
        var findings = new SourceClientRules(request, Source, Directory, aliases).Check(IsTls && Target.HasOwnCa);
        var census = new ClientCensus(Directory, aliases, [.. pods, Web]) { HasAllPods = HasAllPods };
        return new TakeoverPlanner(request, Source, new()).Plan(findings with { Census = census }, ownFence: null);
    }

    private static Dictionary<string, string> App(string name) => new() { ["app"] = name, ["release"] = "r" };

    private static PodInfo Pod(string app, string ip) =>
        new($"{app}-0", App(app)) { Ips = [ip], Hostname = $"{app}-0", Subdomain = "nodes" };
}
