using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Model.Monitoring;

namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>The alerts that the components declare. Prometheus evaluates them for each scenario.</summary>
public sealed class AlertTests
{
    private const int MinutesUntilPage = 6;
    private const string Often = "*/5 * * * *";

    private static readonly Lazy<Task<List<JsonNode>>> s_rules = new(RulesOfAllTopologiesAsync);

    public static TheoryData<string> Topologies => [.. AlertScenarios.ByTopology.Keys];

    [ProgramTheory(Promtool.Program)]
    [Trait("Category", "Default")]
    [MemberData(nameof(Topologies))]
    public async Task Scenario_Always_FiresExactlyItsAlerts(string topology) => await Promtool.TestAsync(
        await GroupsAsync(topology),
        AlertScenarios.ByTopology[topology].Select(scenario => TestOf(topology, scenario)));

    [Fact]
    public async Task Alert_Always_FiresInAScenario()
    {
        var scenarios = AlertScenarios.ByTopology.Values.SelectMany(list => list);
        var fired = scenarios.SelectMany(scenario => Words($"{scenario.Pages} {scenario.Warns}"));

        Assert.Equal(NamesOf(await s_rules.Value), fired.Distinct().Order());
    }

    [Fact]
    public async Task Alert_Always_UsesPublishedMetrics() =>
        Assert.All(await s_rules.Value, rule => PromQl.Check($"{rule["expr"]}"));

    [Fact]
    public async Task Alert_Always_CanBeDisabled()
    {
        Assert.Equal(NamesOf(await s_rules.Value), AlertRule.Names.Order());
        foreach (var topology in AlertScenarios.ByTopology.Keys)
        {
            var others = AlertRule.Names.Where(name => !name.EndsWith("NotScraped", StringComparison.Ordinal));
            var groups = await GroupsAsync(topology, new() { DisabledAlerts = others.ToArray() });

            Assert.All(groups, group => Assert.NotEmpty(RulesIn([group])));
            Assert.All(NamesOf(RulesIn(groups)), name => Assert.EndsWith("NotScraped", name));
        }
    }

    /// <summary>A shard with replicas has its own PrometheusRule, but belongs to the pool's deployment.</summary>
    [Theory]
    [MemberData(nameof(Topologies))]
    public async Task Alert_Always_HasTheLabelsForRouting(string topology)
    {
        var groups = await GroupsAsync(topology, new() { AlertLabels = { ["team"] = "shop" } });

        Assert.All(RulesIn(groups).Select(rule => rule["labels"]!), labels => Assert.Equal(
            "shop default cache", $"{labels["team"]} {labels["namespace"]} {labels["redisinfra_deployment"]}"));
    }

    [Fact]
    public async Task Runbook_Always_IsASectionThatNamesTheSeverity()
    {
        const string Page = "docs/reference/alerts.md";
        var text = await File.ReadAllTextAsync(Path.Combine(Snapshots.TestFolder, "..", "..", Page));
        var documented = Regex.Matches(text, @"^### (\w+)\n\n\W*(\w+)", RegexOptions.Multiline)
            .Select(section => $"{Page}#{section.Groups[1]} {section.Groups[2]}".ToLowerInvariant());

        var declared = (await s_rules.Value)
            .Select(rule => $"{rule["annotations"]!["runbook"]} {rule["labels"]!["severity"]}");

        Assert.Equal(declared.Distinct().Order(), documented.Order());
    }

    [Fact]
    public void Runbook_InARelease_IsTheRunbookUrl()
    {
        const string Url = "https://example.org/redisinfra/reference/alerts/#redisdown";
        var alert = new AlertRule("RedisDown", "up == 0", "1m", AlertSeverity.Critical, "", "") { Runbook = Url };
        Dictionary<string, string> none = [];

        var manifest = MonitoringManifests.PrometheusRule(new("cache", "cache", "prod", "prod", none, none), [alert]);

        Assert.Equal(Url, $"{manifest["spec"]!["groups"]![0]!["rules"]![0]!["annotations"]!["runbook_url"]}");
    }

    private static object TestOf(string topology, AlertScenario scenario)
    {
        var pages = Words(scenario.Pages).Select(name => Sample(name, "critical")).ToList();
        var warnings = Words(scenario.Warns).Select(name => Sample(name, "warning"));
        return new
        {
            name = scenario.Name,
            interval = "1m",
            input_series = scenario.Change(SimulatedMetrics.Of(topology)).Input,
            promql_expr_test = new[]
            {
                FiredUntil(SimulatedMetrics.FaultMinute + MinutesUntilPage, "critical", pages),
                FiredUntil(SimulatedMetrics.Minutes, ".+", pages.Concat(warnings)),
            },
        };

        static object Sample(string name, string severity) =>
            new { labels = $"{{alertname=\"{name}\",severity=\"{severity}\"}}", value = 1 };

        // Older versions of promtool show the expression of a failed test, but not its name.
        object FiredUntil(int minute, string severity, IEnumerable<object> samples) => new
        {
            expr = $"max by (alertname, severity) (max_over_time(ALERTS{{alertstate=\"firing\",severity=~\"{severity}\""
                + $"}}[1d])) # {scenario.Name}",
            eval_time = $"{minute}m",
            exp_samples = samples,
        };
    }

    private static string[] Words(string text) => text.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private static IEnumerable<string> NamesOf(IEnumerable<JsonNode> rules) =>
        rules.Select(rule => $"{rule["alert"]}").Distinct().Order();

    private static IEnumerable<JsonNode> RulesIn(IEnumerable<JsonNode> groups) =>
        groups.SelectMany(group => group["rules"]!.AsArray()).OfType<JsonNode>();

    private static async Task<List<JsonNode>> RulesOfAllTopologiesAsync()
    {
        List<JsonNode> rules = [];
        foreach (var topology in AlertScenarios.ByTopology.Keys)
            rules.AddRange(RulesIn(await GroupsAsync(topology)));
        return rules;
    }

    /// <summary>The rule groups of all PrometheusRules of a deployment.</summary>
    private static async Task<List<JsonNode>> GroupsAsync(string topology, RedisMonitoringArgs? monitoring = null)
    {
        var run = await ClusterRun.OfAsync(() => Declare(topology, monitoring ?? new()));
        return
        [
            .. from request in run.Mocks.Requests
               where request.Type == "redisinfra:index:MonitoringObjects"
               from manifest in run.Mocks.SpecOf<MonitoringObjectsSpec>(request.Name!).Objects
               where $"{manifest["kind"]}" == "PrometheusRule"
               select manifest["spec"]!["groups"]![0]!,
        ];
    }

    private static void Declare(string topology, RedisMonitoringArgs monitoring)
    {
        var tls = new RedisTlsArgs { Issuer = "company" };
        var backups = Backups.ArgsTests.Usual();
        (backups.Schedule, backups.TestSchedule) = (Often, Often);
        var proxy = new TwemproxyProxyArgs { Image = "registry.example/twemproxy:0.5.0" };
        List<TwemproxyServerPoolArgs> pools =
        [
            new() { Name = "a", Port = 20001, Shards = 2, EjectAfterFailures = 3 },
            new() { Name = "b", Shards = 1, ReplicasPerShard = 1 },
        ];
        _ = topology switch
        {
            "standalone" =>
                new RedisStandalone("cache", new() { Monitoring = monitoring, Tls = tls, Backups = backups }),
            "sentinel" => new RedisSentinel("cache", new() { Monitoring = monitoring }),
            "cluster" => new RedisCluster("cache", new() { Monitoring = monitoring }),
            "twemproxy" => new TwemproxyPool("cache", new() { Monitoring = monitoring, Pools = pools, Proxy = proxy }),
            _ => (Pulumi.Resource)new ZookeeperEnsemble("cache", new() { Monitoring = monitoring, Tls = tls }),
        };
    }
}
