using System.Text.Json.Nodes;

namespace RedisInfra.Tests;

/// <summary>The dashboard in the repository with this root.</summary>
internal sealed class GrafanaDashboard(string root)
{
    private readonly JsonNode _json =
        JsonNode.Parse(File.ReadAllText(Path.Combine(root, "docs", "grafana-dashboard.json")))!;

    /// <summary>The rows and panels, including those that a collapsed row contains.</summary>
    public IEnumerable<JsonNode> Panels => ItemsOf(_json["panels"])
        .SelectMany(panel => ItemsOf(panel["panels"]).Prepend(panel));

    /// <summary>The queries with which the selectors list their values, such as label_values(up, namespace).</summary>
    public IEnumerable<string> SelectorQueries => ItemsOf(_json["templating"]!["list"])
        .Where(variable => $"{variable["type"]}" == "query")
        .Select(variable => $"{variable["query"]}");

    /// <summary>The queries of all panels, as Grafana sends them for this selection. ".+" stands for "All".</summary>
    public IEnumerable<string> Queries(string ns = ".+", string deployment = ".+") =>
        from panel in Panels
        from target in ItemsOf(panel["targets"])
        select $"{target["expr"]}".Replace("$__rate_interval", "1m").Replace("$namespace", ns)
            .Replace("$deployment", deployment).Replace("${deployment}", deployment);

    private static IEnumerable<JsonNode> ItemsOf(JsonNode? array) => array?.AsArray().OfType<JsonNode>() ?? [];
}
