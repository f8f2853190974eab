using System.Text.Json;

namespace RedisInfra.Model.Twemproxy.Proxies;

/// <summary>Turns the JSON at nutcracker's port for metrics into the text format of Prometheus.</summary>
public static class ProxyMetrics
{
    private static readonly (string Name, bool IsCounter, string Help)[] s_figures =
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
            var series = Children(document.RootElement).SelectMany(pool => Children(pool.Value)
                .Select(server => (Labels: $"pool=\"{pool.Name}\",server=\"{server.Name}\"", server.Value))
                .Prepend((Labels: $"pool=\"{pool.Name}\"", pool.Value))).ToList();
            return $"{Up}nutcracker_up 1\n" + string.Concat(s_figures.Select(figure =>
            {
                var name = $"nutcracker_{figure.Name}{(figure.IsCounter ? "_total" : "")}";
                return $"# HELP {name} {figure.Help}\n# TYPE {name} {(figure.IsCounter ? "counter" : "gauge")}\n"
                    + string.Concat(series.Select(one => one.Value.TryGetProperty(figure.Name, out var value)
                        && value.ValueKind == JsonValueKind.Number ? $"{name}{{{one.Labels}}} {value}\n" : ""));
            }));
        }
        catch (JsonException)
        {
            return $"{Up}nutcracker_up 0\n";
        }
    }

    private static IEnumerable<JsonProperty> Children(JsonElement parent) =>
        parent.EnumerateObject().Where(child => child.Value.ValueKind == JsonValueKind.Object);
}
