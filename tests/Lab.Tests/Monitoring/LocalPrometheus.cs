using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using RedisInfra.Cli.Common;

namespace Lab.Tests.Monitoring;

/// <summary>
/// A real Prometheus on this machine, configured from a stack's ServiceMonitors and PrometheusRules as the operator
/// would do it. They are read from the Pulumi state, because the operator's kinds would affect all tests on the lab.
/// </summary>
internal sealed class LocalPrometheus : IAsyncDisposable
{
    private readonly CancellationTokenSource _end = new();
    private readonly ConcurrentQueue<string> _log = new();
    private readonly HttpClient _http;
    private readonly Task _process;

    private LocalPrometheus(string folder)
    {
        var address = $"127.0.0.1:{FreePort()}";
        _http = new() { BaseAddress = new($"http://{address}/") };
        string[] arguments =
        [
            $"--config.file={folder}/config.json", $"--storage.tsdb.path={folder}/data",
            $"--web.listen-address={address}",
        ];
        _process = Child.RunAsync("prometheus", arguments, _log.Enqueue, _end.Token);
    }

    public static async Task<LocalPrometheus> StartAsync(CliProject project)
    {
        var manifests = ManifestsOf(project).ToLookup(manifest => $"{manifest["kind"]}");
        List<object> jobs = [];
        foreach (var monitor in manifests["ServiceMonitor"])
        {
            foreach (var endpoint in monitor["spec"]!["endpoints"]!.AsArray())
                jobs.Add(await JobAsync(project, monitor, endpoint!));
        }

        var folder = Directory.CreateDirectory(Path.Combine(project.Folder, "prometheus")).FullName;
        var groups = manifests["PrometheusRule"].Select(rule => rule["spec"]!["groups"]![0]);
        await WriteAsync("rules.json", new { groups });
        await WriteAsync("config.json", new
        {
            global = new { evaluation_interval = "5s" },
            rule_files = (string[])["rules.json"],
            scrape_configs = jobs,
        });
        return new LocalPrometheus(folder);

        Task WriteAsync(string file, object content) =>
            File.WriteAllTextAsync(Path.Combine(folder, file), JsonSerializer.Serialize(content));
    }

    /// <summary>The values of a label in the results that are numbers, sorted; none while Prometheus starts.</summary>
    public async Task<IReadOnlyList<string>> QueryAsync(string query, string label = "pod")
    {
        Assert.False(_process.IsCompleted, $"Prometheus has ended: {string.Join('\n', _log)}");
        try
        {
            var answer = await _http.GetStringAsync($"api/v1/query?query={Uri.EscapeDataString(query)}");
            var results = JsonNode.Parse(answer)!["data"]!["result"]!.AsArray();
            var numbers = results.Where(result => $"{result!["value"]![1]}" != "NaN");
            return [.. numbers.Select(result => $"{result!["metric"]![label]}").Order(StringComparer.Ordinal)];
        }
        catch (HttpRequestException failure) when (failure.StatusCode is null or HttpStatusCode.ServiceUnavailable)
        {
            return [];
        }
    }

    /// <summary>Waits until a label has exactly these values, separated by spaces, in the query's results.</summary>
    public Task WaitForAsync(string query, string label, string expected)
    {
        var found = "";
        return Poll.UntilAsync(
            async () => (found = string.Join(' ', await QueryAsync(query, label))) == expected,
            TimeSpan.FromMinutes(2), () => $"\"{expected}\" instead of \"{found}\" from {query}");
    }

    /// <summary>The errors of the rules that Prometheus has failed to evaluate.</summary>
    public IEnumerable<string> RuleErrors => _log.Where(line => line.Contains("Evaluating rule failed"));

    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        await _process.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _http.Dispose();
        _end.Dispose();
    }

    private static IEnumerable<JsonNode> ManifestsOf(CliProject project) =>
        from resource in JsonNode.Parse(File.ReadAllText(project.StateFile))!["checkpoint"]!["latest"]!["resources"]!
            .AsArray()
        where $"{resource["type"]}" == "redisinfra:index:MonitoringObjects"
        from manifest in resource["inputs"]!["spec"]!["objects"]!.AsArray()
        select manifest;

    private static async Task<object> JobAsync(CliProject project, JsonNode monitor, JsonNode endpoint)
    {
        List<object> relabelings = [Keep("__meta_kubernetes_endpoint_port_name", $"{endpoint["port"]}")];
        foreach (var (key, value) in monitor["spec"]!["selector"]!["matchLabels"]!.AsObject())
            relabelings.Add(Keep($"__meta_kubernetes_service_label_{Regex.Replace(key, @"\W", "_")}", $"{value}"));
        relabelings.Add(Replace("__meta_kubernetes_namespace", "namespace", "${1}"));
        relabelings.Add(Replace("__meta_kubernetes_pod_name", "pod", "${1}"));
        relabelings.Add(Replace("__meta_kubernetes_service_name", "job", "${1}"));
        foreach (var relabeling in endpoint["relabelings"]!.AsArray())
        {
            var (label, value) = ($"{relabeling!["targetLabel"]}", $"{relabeling["replacement"]}");

            // This machine can't resolve the names of Services.
            if (label == "__address__")
                value = $"{await project.AddressAsync(value.Split('.')[0])}:{value.Split(':')[1]}";
            relabelings.Add(Replace($"{relabeling["sourceLabels"]![0]}", label, value));
        }

        var namespaces = new { names = monitor["spec"]!["namespaceSelector"]!["matchNames"] };
        return new
        {
            job_name = $"{monitor["metadata"]!["name"]}/{endpoint["port"]}",
            scrape_interval = endpoint["interval"],
            metrics_path = (string?)endpoint["path"] ?? "/metrics",
            kubernetes_sd_configs = new[] { new { role = "endpoints", kubeconfig_file = Lab.Kubeconfig, namespaces } },
            relabel_configs = relabelings,
        };

        static object Keep(string label, string regex) =>
            new { action = "keep", source_labels = new[] { label }, regex };

        static object Replace(string source, string target, string replacement) =>
            new { source_labels = new[] { source }, target_label = target, replacement };
    }

    private static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }
}
