namespace RedisInfra.Components;

/// <summary>Pods of a component that have metrics.</summary>
/// <param name="Role">The suffix in the names of their objects, after the component's name; empty for its
/// servers.</param>
/// <param name="Labels">The labels of their Service.</param>
/// <param name="Selector">The selector of the pods.</param>
/// <param name="Port">
/// The port with the metrics: the port of the pods themselves, or the port of their exporter.
/// </param>
internal sealed record MetricsSource(
    string Role, Dictionary<string, string> Labels, Dictionary<string, string> Selector, int Port)
{
    /// <summary>The value of the component label of Services for metrics.</summary>
    public const string MetricsComponent = "metrics";

    /// <summary>The Redis servers of a component.</summary>
    public static MetricsSource Servers(string component) => new(
        "", Components.Labels.Create(component, MetricsComponent), Components.Labels.Selector(component),
        MonitoringDefaults.Port);

    /// <summary>How Prometheus reaches the pods' exporter; null if the pods publish their metrics themselves.</summary>
    public ExporterRoute? Route { get; init; }

    /// <summary>Whether the pods' agents publish metrics, too. Prometheus reads them as a job of its own.</summary>
    public bool HasAgentMetrics { get; init; }

    /// <summary>The name of the agents' job in Prometheus.</summary>
    public static string AgentJobOf(string component) => $"{component}-agents";

    /// <summary>The PromQL selector of the agents' metrics.</summary>
    public static string AgentSeries(string component, string ns) => SeriesOf(AgentJobOf(component), ns);

    /// <summary>The name of the ServiceMonitor.</summary>
    public string NameOf(string component) => Role.Length == 0 ? component : $"{component}-{Role}";

    /// <summary>The name of the Service, which is also the name of the job in Prometheus.</summary>
    public string ServiceOf(string component) => $"{NameOf(component)}-metrics";

    /// <summary>The PromQL selector of the metrics. The operator uses the name of the Service as the job.</summary>
    public string Series(string component, string ns) => SeriesOf(ServiceOf(component), ns);

    /// <summary>The selector of the Service, which matches no other object of the component.</summary>
    public Dictionary<string, string> ServiceSelector()
    {
        var labels = new Dictionary<string, string>(Labels, StringComparer.Ordinal);
        labels.Remove("app.kubernetes.io/managed-by");
        return labels;
    }

    private static string SeriesOf(string job, string ns) => $"{{namespace=\"{ns}\",job=\"{job}\"}}";
}
