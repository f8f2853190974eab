using System.Text.Json;

namespace RedisInfra.Agent.Twemproxy.Planning;

/// <summary>Turns the JSON at nutcracker's port for metrics into the text format of Prometheus.</summary>
public static class ProxyMetrics
{
    private static readonly (string Name, bool IsCounter, string Help)[] s_metrics =
    [
        ("client_connections", false, "Connections of clients."),
        ("client_eof", true, "Connections that clients ended."),
        ("client_err", true, "Connections of clients that failed."),
        ("forward_error", true, "Requests that could not be forwarded."),
        ("fragments", true, "Parts of requests whose keys are on several servers."),
        ("server_ejects", true, "Servers that were ejected because they failed."),
        ("server_connections", false, "Connections to the server."),
        ("server_eof", true, "Connections that the server ended."),
        ("server_err", true, "Connections to the server that failed."),
        ("server_timedout", true, "Connections that ended because the server took too long."),
        ("requests", true, "Requests to the server."),
        ("request_bytes", true, "Bytes of requests to the server."),
        ("responses", true, "Replies of the server."),
        ("response_bytes", true, "Bytes of replies of the server."),
        ("in_queue", false, "Requests that wait to be sent."),
        ("in_queue_bytes", false, "Bytes of requests that wait to be sent."),
        ("out_queue", false, "Requests that wait for their reply."),
        ("out_queue_bytes", false, "Bytes of requests that wait for their reply."),
    ];

    /// <summary>The metrics. If the JSON is incomplete, there is only <c>nutcracker_up 0</c>.</summary>
    public static string Render(string json)
    {
        const string Up = "# HELP nutcracker_up Whether nutcracker returns its metrics.\n# TYPE nutcracker_up gauge\n";
        try
        {
            using var document = JsonDocument.Parse(json);
            var series = ListSeries(document.RootElement);
            return $"{Up}nutcracker_up 1\n" + string.Concat(s_metrics.Select(metric => Format(metric, series)));
        }
        catch (JsonException)
        {
            return $"{Up}nutcracker_up 0\n";
        }
    }

    /// <summary>The agent's own metric, which also exists while no nutcracker runs.</summary>
    public static string RenderKills(long total)
    {
        const string Name = "redisinfra_proxy_kills_total";
        return $"# HELP {Name} Processes of the proxy that have ended unexpectedly.\n# TYPE {Name} counter\n"
            + $"{Name} {total}\n";
    }

    /// <summary>Each pool, followed by its servers.</summary>
    private static List<(string Labels, JsonElement Values)> ListSeries(JsonElement root)
    {
        List<(string Labels, JsonElement Values)> series = [];
        foreach (var pool in Children(root))
        {
            series.Add(($"pool=\"{pool.Name}\"", pool.Value));
            foreach (var server in Children(pool.Value))
                series.Add(($"pool=\"{pool.Name}\",server=\"{server.Name}\"", server.Value));
        }

        return series;
    }

    private static string Format(
        (string Name, bool IsCounter, string Help) metric, List<(string Labels, JsonElement Values)> series)
    {
        var name = metric.IsCounter ? $"nutcracker_{metric.Name}_total" : $"nutcracker_{metric.Name}";
        var type = metric.IsCounter ? "counter" : "gauge";
        var lines = new List<string> { $"# HELP {name} {metric.Help}\n", $"# TYPE {name} {type}\n" };
        foreach (var (labels, values) in series)
        {
            if (values.TryGetProperty(metric.Name, out var value) && value.ValueKind == JsonValueKind.Number)
                lines.Add($"{name}{{{labels}}} {value}\n");
        }

        return string.Concat(lines);
    }

    private static IEnumerable<JsonProperty> Children(JsonElement parent) =>
        parent.EnumerateObject().Where(child => child.Value.ValueKind == JsonValueKind.Object);
}
