using Pulumi;

namespace RedisInfra.Components;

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
