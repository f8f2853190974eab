using Pulumi;

namespace RedisInfra.Components;

/// <summary>How Prometheus asks an exporter for the metrics of one pod: a rule of relabeling.</summary>
/// <param name="Role">The <see cref="Exporter.Role"/> of the exporter.</param>
/// <param name="From">The label that identifies the pod.</param>
/// <param name="To">The label that becomes a part of the request.</param>
/// <param name="Value">Its value, with <see cref="Pod"/> for the value of <paramref name="From"/>.</param>
internal sealed record ExporterRoute(string Role, string From, string To, Output<string> Value)
{
    public const string Pod = "${1}";

    public const string Path = "/scrape";

    /// <summary>The label with the name of a pod that Prometheus has discovered.</summary>
    public const string PodName = "__meta_kubernetes_pod_name";

    /// <summary>The names of the pods at which the exporter logs in.</summary>
    public IEnumerable<string> Pods { get; init; } = [];
}
