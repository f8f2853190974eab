using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// The monitoring of a component's servers: an exporter, and a ServiceMonitor and alerts for Prometheus.
/// If the Prometheus operator isn't installed, previews warn about it, and everything else is created.
/// </summary>
public sealed class RedisMonitoringArgs : ResourceArgs
{
    /// <summary>The image of redis_exporter, or of an exporter with the same environment variables.</summary>
    /// <value>repository:tag, never latest; <see cref="Images.RedisExporter"/> unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public Input<string> Image { get; set; } = Images.RedisExporter;

    /// <summary>Memory and CPU of each exporter.</summary>
    /// <value>64Mi and 20m unless set; memory at least 16Mi.</value>
    public RedisResourcesArgs Resources { get; set; } = new();

    internal ContainerResources EffectiveResources => Resources.OrDefaults("64Mi", "20m");

    /// <summary>The namespace of the ServiceMonitor and the PrometheusRule. It must exist.</summary>
    /// <value>A DNS label; the component's namespace unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? Namespace { get; set; }

    /// <summary>
    /// Labels of the ServiceMonitor and the PrometheusRule. Many Prometheus servers select these objects by a label.
    /// </summary>
    /// <value>For kube-prometheus-stack, release: NAME; only the component's own labels unless set.</value>
    [OnChange(ChangeKind.Live)]
    public InputMap<string> Labels { get; set; } = new();

    /// <summary>The interval at which Prometheus reads the metrics.</summary>
    /// <value>Whole seconds, 5 s to 2 min; 30 s unless set.</value>
    [OnChange(ChangeKind.Live)]
    public TimeSpan Interval { get; set; } = MonitoringDefaults.Interval;

    /// <summary>Whether alerts are created.</summary>
    /// <value>true unless set.</value>
    [OnChange(ChangeKind.Live)]
    public bool Alerts { get; set; } = true;

    /// <summary>Alerts that aren't created. An alert that this deployment doesn't have anyway is ignored.</summary>
    /// <value>Names such as RedisFailover; none unless set.</value>
    [OnChange(ChangeKind.Live)]
    public InputList<string> DisabledAlerts { get; set; } = new();

    /// <summary>
    /// Labels that each alert gets, so that Alertmanager can route it. Templates are refused, and so are the labels
    /// that alerts have already, such as severity, namespace and pod.
    /// </summary>
    /// <value>Labels of Prometheus, such as team: shop; none unless set.</value>
    [OnChange(ChangeKind.Live)]
    public InputMap<string> AlertLabels { get; set; } = new();

    /// <summary>Whether the deployment is refused if the Prometheus operator isn't installed.</summary>
    /// <value>false unless set: everything that doesn't need the operator is created.</value>
    [OnChange(ChangeKind.Live)]
    public bool Required { get; set; }
}
