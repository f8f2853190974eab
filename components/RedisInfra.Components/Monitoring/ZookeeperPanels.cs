using System.Collections.Immutable;

namespace RedisInfra.Components;

/// <summary>The dashboard panels for a ZooKeeper ensemble.</summary>
internal static class ZookeeperPanels
{
    private const string Pod = "{{pod}}";

    /// <param name="series">The PromQL selector of its metrics.</param>
    public static ImmutableArray<Panel> Create(string series)
    {
        var heap = series.Replace("}", ",area=\"heap\"}", StringComparison.Ordinal);
        return
        [
            new("Working servers", "short", ($"count(quorum_size{series})", "working"),
                ($"max(quorum_size{series})", "with a vote")),
            new("Time as leader", "s", ($"leader_uptime{series} / 1000", Pod)),
            new("Synchronized followers", "short", ($"max(synced_followers{series})", "followers")),
            new("Waiting requests", "short", ($"outstanding_requests{series}", Pod)),
            new("Write latency", "ms", (Average("updatelatency", series), Pod)),
            new("Read latency", "ms", (Average("readlatency", series), Pod)),
            new("Fsync time of the transaction log", "ms", (Average("fsynctime", series), Pod)),
            new("Client packets", "pps", ($"rate(packets_received{series}[5m])", Pod + " in"),
                ($"rate(packets_sent{series}[5m])", Pod + " out")),
            new("Clients", "short", ($"num_alive_connections{series}", Pod)),
            new("Sessions", "short", ($"max(global_sessions{series})", "sessions")),
            new("Nodes", "short", ($"max(znode_count{series})", "all"),
                ($"max(ephemerals_count{series})", "ephemeral")),
            new("Watches", "short", ($"watch_count{series}", Pod)),
            new("Data", "bytes", ($"max(approximate_data_size{series})", "data")),
            new("Elections per hour", "short", ($"increase(election_time_count{series}[1h])", Pod)),
            new("Java heap", "bytes", ($"jvm_memory_bytes_used{heap}", Pod),
                ($"max(jvm_memory_bytes_max{heap})", "limit")),
        ];
    }

    /// <summary>The average over 5 min. ZooKeeper's own avg_latency covers the time since the server's start.</summary>
    private static string Average(string summary, string series) =>
        $"rate({summary}_sum{series}[5m]) / rate({summary}_count{series}[5m])";
}
