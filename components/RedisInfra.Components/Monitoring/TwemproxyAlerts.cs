using System.Collections.Immutable;

namespace RedisInfra.Components;

/// <summary>The alerts for twemproxy (nutcracker), with the metric names of the proxies' exporter.</summary>
internal static class TwemproxyAlerts
{
    /// <summary>The name of the pod, which Prometheus inserts.</summary>
    private const string Pod = "{{ $labels.pod }}";
    private const string Pool = "{{ $labels.pool }}";
    private const string Server = "{{ $labels.server }}";

    /// <param name="name">The name of the component.</param>
    /// <param name="ns">The namespace of the component.</param>
    /// <param name="series">The PromQL selector of the proxies' metrics.</param>
    /// <param name="proxies">The declared number of proxies.</param>
    /// <param name="ejects">Whether the proxies eject failing shards.</param>
    public static ImmutableArray<AlertRule> Create(string name, string ns, string series, int proxies, bool ejects)
    {
        var rules = Proxies(name, ns, series, proxies).Concat(Shards(ns, series));
        return [.. ejects ? rules.Append(Ejection(ns, series)) : rules];
    }

    private static IEnumerable<AlertRule> Proxies(string name, string ns, string series, int proxies) =>
    [
        new(
            "TwemproxyDown", $"absent(nutcracker_up{series} == 1)", "2m", AlertSeverity.Critical,
            $"No proxy of {name} is working",
            $"The proxies are down, or wait for the shards. redisinfra status -n {ns} names the cause. If it is ok, "
                + "Prometheus can't read their metrics."),
        new(
            "TwemproxyNotScraped", $"up{series} == 0", "5m", AlertSeverity.Warning,
            $"The agent of the proxy {Pod} can't be reached",
            $"There are no metrics of this proxy. Look at kubectl -n {ns} logs {Pod} -c agent: "
                + "it may be failing, or metricsClients may not name Prometheus."),
        new(
            "TwemproxyProxiesMissing", $"(count(nutcracker_up{series} == 1) or vector(0)) < {proxies}", "5m",
            AlertSeverity.Warning,
            $"{name} has fewer than {proxies} working proxies",
            $"Look at kubectl -n {ns} get pods -l app.kubernetes.io/name=twemproxy,app.kubernetes.io/instance={name}: "
                + "pending pods wait for a node, and the logs of restarting pods show the reason. If all pods are "
                + "ready, Prometheus can't read their metrics."),
        new(
            "TwemproxyKilled", $"increase(redisinfra_proxy_kills_total{series}[15m]) > 0", "0m", AlertSeverity.Warning,
            $"nutcracker in pod {Pod} has ended unexpectedly",
            $"Its clients have lost their connections. kubectl -n {ns} logs {Pod} -c agent shows how it ended. If it "
                + "ran out of memory, increase proxy.resources.memory, and look for clients that don't read their "
                + "replies."),
    ];

    private static IEnumerable<AlertRule> Shards(string ns, string series) =>
    [
        new(
            "TwemproxyShardFailing",
            $"increase(nutcracker_server_err_total{series}[5m]) > 0 "
                + $"or increase(nutcracker_server_eof_total{series}[5m]) > 0 "
                + $"or increase(nutcracker_server_timedout_total{series}[5m]) > 0",
            "5m", AlertSeverity.Warning,
            $"The proxy {Pod} repeatedly fails to reach the shard {Server} of {Pool}",
            "The shard refuses or closes connections, or takes longer than the pool's timeout. Look at its pod "
                + $"(kubectl -n {ns} get pods): it may be down, loading data, or busy with a long command (SLOWLOG "
                + "GET). Its log shows whether replies have exceeded its output buffer limits."),
        new(
            "TwemproxyRequestsFail", AlertRule.IsRising($"nutcracker_forward_error_total{series}"), "3m",
            AlertSeverity.Critical,
            $"The proxy {Pod} answers requests to {Pool} with errors",
            "It can't forward them because the shard with their keys is unavailable. The panel \"Errors by shard\" of "
                + $"the dashboard shows which one. Make sure that its pod runs (kubectl -n {ns} get pods)."),
    ];

    private static AlertRule Ejection(string ns, string series) => new(
        "TwemproxyShardLeftOut", $"increase(nutcracker_server_ejects_total{series}[5m]) > 0", "0m",
        AlertSeverity.Warning,
        $"The proxy {Pod} has ejected a shard of {Pool}",
        "Requests for its keys go to other shards, which don't have them, and clients can't find what they write there "
            + $"after the shard returns. Look at the shards (kubectl -n {ns} get pods). Without ejection, such "
            + "requests fail instead.");
}
