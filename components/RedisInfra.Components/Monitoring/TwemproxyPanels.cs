using System.Collections.Immutable;

namespace RedisInfra.Components;

/// <summary>The dashboard panels for twemproxy.</summary>
internal static class TwemproxyPanels
{
    private const string Pod = "{{pod}}";
    private const string Pool = "{{pod}} {{pool}}";
    private const string Shard = "{{server}}";

    /// <param name="series">The PromQL selector of the proxies' metrics.</param>
    public static ImmutableArray<Panel> Create(string series) =>
    [
        new("Working proxies", "short", ($"sum(nutcracker_up{series})", "serving")),
        new("Clients of proxies", "short", ($"nutcracker_client_connections{series}", Pool)),
        new("Closed client connections", "ops", ($"rate(nutcracker_client_eof_total{series}[5m])", Pool),
            ($"rate(nutcracker_client_err_total{series}[5m])", Pool + " failed")),
        new("Requests by shard", "ops", (ByShard("requests_total", series), Shard)),
        new("Requests by proxy", "ops", ($"sum by (pod) (rate(nutcracker_requests_total{series}[5m]))", Pod)),
        new("Failed requests", "ops", ($"rate(nutcracker_forward_error_total{series}[5m])", Pool)),
        new("Errors by shard", "ops", (ByShard("server_err_total", series), Shard),
            (ByShard("server_timedout_total", series), Shard + " timeout"),
            (ByShard("server_eof_total", series), Shard + " closed")),
        new("Ejected shards", "ops", ($"rate(nutcracker_server_ejects_total{series}[5m])", Pool)),
        new("Requests waiting for shards", "short", ($"sum by (server) (nutcracker_in_queue{series})", Shard),
            ($"sum by (server) (nutcracker_out_queue{series})", Shard + " for a reply")),
        new("Bytes to and from shards", "Bps", (ByShard("request_bytes_total", series), Shard + " out"),
            (ByShard("response_bytes_total", series), Shard + " in")),
    ];

    private static string ByShard(string metric, string series) =>
        $"sum by (server) (rate(nutcracker_{metric}{series}[5m]))";
}
