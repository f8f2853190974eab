using System.Text.RegularExpressions;
using RedisInfra.Cli.Common;
using static Lab.Tests.Harness.SmallDeployment;

namespace Lab.Tests.Monitoring;

/// <summary>The dashboard and the alerts, with a real Prometheus that scrapes real deployments.</summary>
public sealed class PrometheusTests : ProjectFixture
{
    private const string Monitored = """
        monitoring: { interval: 5s, resources: { cpu: 10m }, alertLabels: { team: shop } }
        metricsClients: [{ cidr: 10.250.0.0/24 }]
        """;

    /// <summary>Writes 20 MB, which is more than the standalone server may use.</summary>
    private const string Fill = "-r 200 EVAL \"return redis.call('SETRANGE', redis.call('INCR', 'n'), 99999, 'x')\" 0";

    private const string Alerts = "max by (alertname) (ALERTS{team=\"shop\"})";

    private static readonly GrafanaDashboard s_dashboard = new(Repository.Root);

    [LabFact]
    public async Task AllRedisTopologies_AreScraped_FillTheDashboardAndOnlyAlertOnFaults()
    {
        Project.WriteDeployments(
            ("orders", $"{LinesOf("cluster")}\n{Monitored}"),
            ("sessions", $"{LinesOf("sentinel")}\nreplicas: 1\n{Monitored}"),
            ("pages", $"{LinesOf("standalone")}\nmaxMemoryPercent: 10\n{Monitored}"),
            ("cache", $"topology: twemproxy\npools: {{ main: {{ shards: 2, {Small}, {Claims} }} }}\n{Monitored}"));
        (await Project.UpAsync()).Succeeded();
        await using var prometheus = await LocalPrometheus.StartAsync(Project);

        await SelectorsFindTheMastersAsync(prometheus);
        await EachQueryHasDataAsync(prometheus);

        // A full cache is healthy. Pending alerts count too, so the test needn't wait for their delays.
        await Project.RedisAsync("pages-0", "CONFIG SET maxmemory-policy allkeys-lru");
        await Project.RedisAsync("pages-0", Fill);
        await prometheus.WaitForAsync(
            "redis_memory_used_bytes offset 15s / redis_memory_max_bytes > 0.9", "pod", "pages-0");
        await prometheus.WaitForAsync(Alerts, "alertname", "");

        await Project.RedisAsync("pages-0", "CONFIG SET maxmemory-policy noeviction");
        await Project.RedisAsync("pages-0", Fill);
        await using var deadShard = await PodFaults.StopProcessAsync(await Project.UidAsync("cache-main-1"));
        await prometheus.WaitForAsync("ALERTS{alertname=\"RedisDown\"}", "pod", "cache-main-1");
        await prometheus.WaitForAsync("ALERTS{alertname=\"RedisMemoryNearlyFull\"}", "pod", "pages-0");
        await Poll.UntilAsync(
            async () =>
            {
                await Project.RedisAsync("pages-0", "SETRANGE refused 999999 x");
                return await prometheus.QueryAsync("ALERTS{alertname=\"RedisRefusesWrites\"}") is ["pages-0"];
            },
            Poll.Healing, () => "RedisRefusesWrites");
        Assert.Empty(prometheus.RuleErrors);
    }

    private async Task SelectorsFindTheMastersAsync(LocalPrometheus prometheus)
    {
        string[] expected = [Project.Namespace, "cache orders pages sessions"];
        foreach (var (query, values) in s_dashboard.SelectorQueries.Zip(expected))
        {
            var arguments = Regex.Match(query.Replace("$namespace", ".+"), @"^label_values\((.+), (\w+)\)$").Groups;
            await prometheus.WaitForAsync($"count by ({arguments[2]}) ({arguments[1]})", arguments[2].Value, values);
        }

        // The first panel shows 2 for a master, and 1 for a replica.
        await prometheus.WaitForAsync($"{Roles("(cache|pages)")} == 2", "pod", "cache-main-0 cache-main-1 pages-0");
        await prometheus.WaitForAsync($"{Roles("sessions")} == 2", "pod", "sessions-0");
        await prometheus.WaitForAsync($"{Roles("sessions")} == 1", "pod", "sessions-1");

        // While the exporter is down, the alerts rely on the agents to name the same masters.
        await prometheus.WaitForAsync(
            $"redisinfra_agent_role{{role=\"master\"}} == 1 and on (pod) {Roles(".+")} == 2", "redisinfra_deployment",
            "cache cache orders orders orders pages sessions");

        string Roles(string deployment) => s_dashboard.Queries(Project.Namespace, deployment).First();
    }

    /// <summary>The lab has no kube-state-metrics, and its ZooKeeper has no Prometheus provider.</summary>
    private Task EachQueryHasDataAsync(LocalPrometheus prometheus)
    {
        var empty = s_dashboard.Queries().Where(query => Regex.IsMatch(query, @"\b(redis|redisinfra|nutcracker)_\w+\{"))
            .ToList();
        Assert.NotEmpty(empty);
        return Poll.UntilAsync(
            async () =>
            {
                // Some panels only have data after a write, a read or an error.
                await Project.ShellAsync("pages-0", "printf 'SET a b\\nGET a\\nINCR a\\n' | sh /etc/redisinfra/cli.sh");
                foreach (var query in empty.ToList())
                {
                    if (await prometheus.QueryAsync(query) is not [])
                        empty.Remove(query);
                }

                return empty is [];
            },
            TimeSpan.FromMinutes(2), () => $"data for {string.Join('\n', empty)}");
    }
}
