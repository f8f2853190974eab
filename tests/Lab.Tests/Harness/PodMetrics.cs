using System.Text.Json.Nodes;

namespace Lab.Tests.Harness;

/// <summary>Asks exporters as Prometheus does, but through the API server, so no client has to be named.</summary>
internal static class PodMetrics
{
    /// <summary>
    /// The metrics of a Redis server, Sentinel or twemproxy, as soon as its exporter reaches it. No update waits for an
    /// exporter.
    /// </summary>
    public static async Task<string> MetricsAsync(
        this CliProject project, string deployment, string pod)
    {
        var path = pod.StartsWith($"{deployment}-proxy-", StringComparison.Ordinal) ? $"pods/{pod}:6378/proxy/metrics"
            : $"services/{deployment}-exporter:9121/proxy/scrape?target={await TargetAsync(project, deployment, pod)}";
        var text = "";
        await Poll.UntilAsync(
            async () =>
            {
                text = (await AskAsync(project, path)).Replace("\r", "");
                return text.Contains("\nredis_up 1\n") || text.Contains("\nnutcracker_up 1\n");
            },
            TimeSpan.FromMinutes(2), () => $"metrics of {pod}: {text}");
        return text;
    }

    public static async Task HasKeysInMetricsAsync(this CliProject project, string deployment, string pod) =>
        Assert.Matches(@"\nredis_db_keys\{db=""db0""\} [1-9]", await project.MetricsAsync(deployment, pod));

    /// <summary>The answer of an exporter, or why there is none.</summary>
    public static Task<string> AskExporterAsync(
        this CliProject project, string exporter, string path) =>
        AskAsync(project, $"services/{exporter}:9121/proxy/{path}");

    private static async Task<string> AskAsync(CliProject project, string path) =>
        (await Lab.TryKubectlAsync("get", "--raw", $"/api/v1/namespaces/{project.Namespace}/{path}")).Output;

    private static async Task<string> TargetAsync(CliProject project, string deployment, string pod)
    {
        var file = await project.SecretAsync($"{deployment}-exporter", "passwords.json");
        var known = JsonNode.Parse(file)!.AsObject().Select(entry => entry.Key).ToList();
        return known.Single(address => known.Count == 1 || address.Contains($"@{pod}."))
            .Replace("redisinfra-exporter@", "");
    }
}
