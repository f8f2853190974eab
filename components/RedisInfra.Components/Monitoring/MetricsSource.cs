using Pulumi;

namespace RedisInfra.Components;

/// <summary>Pods of a component that have metrics.</summary>
/// <param name="Role">The suffix in the names of their objects, after the component's name; empty for its
/// servers.</param>
/// <param name="Selector">The selector of the pods.</param>
/// <param name="Port">
/// The port with the metrics: the port of the pods themselves, or the port of their exporter.
/// </param>
internal sealed record MetricsSource(string Role, Dictionary<string, string> Selector, int Port)
{
    /// <summary>The labels of their Service.</summary>
    public Dictionary<string, string> ServiceLabels => Labels.WithComponent(Selector, "metrics");

    /// <summary>The Redis servers of a component.</summary>
    public static MetricsSource Servers(string component) =>
        new("", Labels.Selector(component), MonitoringDefaults.Port);

    /// <summary>How Prometheus reaches the pods' exporter; null if the pods publish their metrics themselves.</summary>
    public ExporterRoute? Route { get; init; }

    /// <summary>Whether the pods' agents publish metrics, too. Prometheus reads them as a job of its own.</summary>
    public bool HasAgentMetrics { get; init; }

    /// <summary>The name of the agents' job in Prometheus.</summary>
    public static string AgentJobOf(string component) => $"{component}-agents";

    /// <summary>The PromQL selector of the agents' metrics.</summary>
    public static string AgentSeries(string component, string ns) => SeriesOf(AgentJobOf(component), ns);

    /// <summary>A PromQL selector with one more matcher, such as <c>role="master"</c>.</summary>
    public static string Narrow(string series, string matcher) => $"{series[..^1]},{matcher}}}";

    /// <summary>The name of the ServiceMonitor.</summary>
    public string NameOf(string component) => Role.Length == 0 ? component : $"{component}-{Role}";

    /// <summary>The name of the Service, which is also the name of the job in Prometheus.</summary>
    public string ServiceOf(string component) => $"{NameOf(component)}-metrics";

    /// <summary>The PromQL selector of the metrics. The operator uses the name of the Service as the job.</summary>
    public string Series(string component, string ns) => SeriesOf(ServiceOf(component), ns);

    /// <summary>The selector of the Service, which matches no other object of the component.</summary>
    public IEnumerable<KeyValuePair<string, string>> ServiceSelector() => ServiceLabels.Except(Labels.OwnSelector());

    private static string SeriesOf(string job, string ns) => $"{{namespace=\"{ns}\",job=\"{job}\"}}";
}

/// <summary>How Prometheus asks an exporter for the metrics of one pod: a relabeling rule.</summary>
/// <param name="Value">
/// The address of a pod, with <see cref="PodNamePlaceholder"/> as a placeholder for the pod's name.
/// </param>
internal sealed record ExporterRoute(Output<string> Value)
{
    public const string PodNamePlaceholder = "${1}";

    public const string Path = "/scrape";

    /// <summary>The label with the name of a pod that Prometheus has discovered.</summary>
    public const string PodName = "__meta_kubernetes_pod_name";

    /// <summary>The names of the pods at which the exporter logs in.</summary>
    public IEnumerable<string> Pods { get; init; } = [];

    public Output<string> AddressOf(string pod) =>
        Value.Apply(address => address.Replace(PodNamePlaceholder, pod, StringComparison.Ordinal));
}
