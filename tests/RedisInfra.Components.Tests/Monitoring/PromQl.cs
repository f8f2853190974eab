using System.Text.RegularExpressions;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Memory;

namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>Checks the PromQL expressions of the alerts and of the dashboard.</summary>
internal static partial class PromQl
{
    private static readonly HashSet<string> s_published =
    [
        "up",
        // What redis_exporter has published with our ACL permissions, for a master, a replica and a Sentinel.
        .. ReadNames("exporter"), .. ReadNames("sentinel"),
        // What ZooKeeper 3.8 and 3.9 register with their Prometheus provider, and two metrics of Java.
        .. ReadNames("zookeeper"),
        // The agents.
        .. ReadNames("nutcracker"), "redisinfra_proxy_kills_total",
        GuardMetrics.Used, GuardMetrics.Threshold, GuardMetrics.Limit, GuardMetrics.SlowedSeconds,
        GuardMetrics.SavesGivenUp, AgentMetrics.Role, AgentMetrics.Failovers, AgentMetrics.Switchovers,
        AgentMetrics.LastFailover, AgentMetrics.AwaitsMaster,
        // kube-state-metrics, the kubelets and cert-manager.
        "kube_cronjob_created", "kube_cronjob_spec_suspend", "kube_cronjob_status_active",
        "kube_cronjob_status_last_schedule_time", "kube_cronjob_status_last_successful_time",
        "kube_job_failed", "kube_job_status_start_time", "kube_deployment_status_replicas_available",
        "kubelet_volume_stats_available_bytes", "kubelet_volume_stats_capacity_bytes",
        "certmanager_certificate_renewal_timestamp_seconds",
    ];

    /// <summary>Asserts that the expression only uses published metrics.</summary>
    public static void Check(string expression)
    {
        var metrics = MetricName().Matches(expression).Select(match => match.Groups[1].Value).ToList();
        Assert.NotEmpty(metrics);
        Assert.All(metrics, metric => Assert.Contains(metric, s_published));
    }

    private static string[] ReadNames(string publisher) =>
        File.ReadAllLines(Path.Combine(Snapshots.TestFolder, "Texts", $"{publisher}-metrics.txt"));

    /// <summary>The names before selectors.</summary>
    [GeneratedRegex(@"(\w+)\{")]
    private static partial Regex MetricName();
}
