using System.Collections.Immutable;

namespace RedisInfra.Components;

/// <summary>
/// The alerts for a ZooKeeper ensemble, with the metric names of its PrometheusMetricsProvider. Metrics of the leader
/// only exist while a server leads. In some versions they are 0 when it stops leading.
/// </summary>
internal static class ZookeeperAlerts
{
    /// <summary>The name of the pod, which Prometheus inserts.</summary>
    private const string Pod = "{{ $labels.pod }}";

    /// <param name="name">The name of the ensemble.</param>
    /// <param name="ns">The namespace of the ensemble.</param>
    /// <param name="series">The PromQL selector of its metrics.</param>
    /// <param name="servers">The declared number of servers.</param>
    public static ImmutableArray<AlertRule> Create(string name, string ns, string series, int servers)
    {
        IEnumerable<AlertRule> rules = [.. Ensemble(name, ns, series, servers), .. Servers(ns, series)];
        return [.. servers == 1 ? rules.Where(rule => rule.Name != "ZookeeperFollowersMissing") : rules];
    }

    private static IEnumerable<AlertRule> Ensemble(string name, string ns, string series, int servers) =>
    [
        new(
            "ZookeeperNoLeader", $"(count(leader_uptime{series} > 0) or vector(0)) == 0", "2m",
            AlertSeverity.Critical,
            $"The ensemble {name} has no leader",
            $"Clients can't write, and most lose their sessions, because fewer than {servers / 2 + 1} servers reach "
                + $"each other. Look at kubectl -n {ns} get pods -l app.kubernetes.io/instance={name} and at the "
                + "servers' logs. If all pods are ready, Prometheus can't read their metrics."),
        new(
            "ZookeeperSeveralLeaders", $"count(leader_uptime{series} > 0) > 1", "2m", AlertSeverity.Critical,
            $"The ensemble {name} has more than one leader",
            "Its servers have split into separate ensembles, so clients see different data. Run redisinfra status, "
                + "which names the leaders. Don't empty a server: each side may have writes that the other lacks."),
        new(
            "ZookeeperServersMissing", $"(count(quorum_size{series}) or vector(0)) < {servers}", "5m",
            AlertSeverity.Warning,
            $"Fewer than {servers} servers of the ensemble {name} are working",
            $"The ensemble works with at least {servers / 2 + 1} servers, and stops with fewer. Look at kubectl -n "
                + $"{ns} get pods -l app.kubernetes.io/instance={name}: pending pods wait for a node or a volume, and "
                + "the logs of pods that aren't ready show which servers they can't reach."),
        new(
            "ZookeeperFollowersMissing", $"max(synced_followers{series}) < {servers - 1}", "5m",
            AlertSeverity.Warning,
            $"The leader of the ensemble {name} has fewer than {servers - 1} synchronized followers",
            "A server is unavailable, or its disk or network is too slow. If another server fails, the ensemble may "
                + "lose its majority. The log of the server that is behind shows the reason."),
        new(
            "ZookeeperVotesMissing", $"max(quorum_size{series}) < {servers}", "15m", AlertSeverity.Warning,
            $"Fewer than {servers} servers of the ensemble {name} vote",
            "A change of its size was not completed, so it tolerates fewer failures than declared. redisinfra preview "
                + "shows the missing servers, and redisinfra up completes the change."),
    ];

    private static IEnumerable<AlertRule> Servers(string ns, string series) =>
    [
        new(
            "ZookeeperNotScraped", $"up{series} == 0", "5m", AlertSeverity.Warning,
            $"The metrics of the ZooKeeper server in pod {Pod} can't be read",
            $"Look at kubectl -n {ns} describe pod {Pod}: the server may be down, its image may lack ZooKeeper's "
                + "Prometheus provider, or a NetworkPolicy may block port 7000."),
        new(
            "ZookeeperFsyncSlow", $"rate(fsynctime_sum{series}[5m]) / rate(fsynctime_count{series}[5m]) > 100", "5m",
            AlertSeverity.Warning,
            $"The transaction log of pod {Pod} takes {{{{ $value | humanize }}}} ms for a write",
            "Every write waits for the logs of a majority of the servers, and sessions end if that takes too long. Put "
                + "the log on a fast disk of its own (logStorage), and look for other programs that use the disk."),
        new(
            "ZookeeperRequestsWaiting", $"outstanding_requests{series} > 10", "5m", AlertSeverity.Warning,
            $"{{{{ $value }}}} requests wait in the ZooKeeper server of pod {Pod}",
            "Its disk or CPU is too slow for the number of requests. Look at fsync and latency in the dashboard, "
                + "increase resources.cpu, or put the log on a faster disk."),
        new(
            "ZookeeperSlow",
            $"rate(updatelatency_sum{series}[5m]) / rate(updatelatency_count{series}[5m]) > 500", "5m",
            AlertSeverity.Warning,
            $"Writes through pod {Pod} take {{{{ $value | humanize }}}} ms",
            "If the fsync of this server is fast, look at the leader's fsync, at the network between the servers, and "
                + "at long pauses of Java, which happen when the heap is nearly full (heapPercent, resources.memory)."),
    ];
}
