using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Networking.V1;

namespace RedisInfra.Components;

/// <summary>The scope of a component whose Redis servers can have an exporter.</summary>
/// <param name="Name">The component's name.</param>
/// <param name="Parent">The component.</param>
/// <param name="Namespace">The namespace.</param>
/// <param name="Access">Access to the objects' Kubernetes cluster.</param>
internal abstract record MonitoredScope(
    string Name, ComponentResource Parent, Output<string> Namespace, KubernetesAccessArgs? Access)
    : ComponentScope(Name, Parent, Namespace, Access)
{
    /// <summary>The monitoring of its servers; null if there is none.</summary>
    public MonitoringArgs? Monitoring { get; init; }

    /// <summary>The users of its servers.</summary>
    public Logins Logins { get; init; } = null!;

    /// <summary>Connections from an exporter to these ports; null without monitoring.</summary>
    public NetworkPolicyIngressRuleArgs? FromExporter(IEnumerable<int> ports) =>
        Monitoring is null ? null : NetworkPolicies.Pods([Labels.ExporterSelector(ChildName(Exporter.Role))], ports);

    /// <summary>The user of the exporters, if there are any.</summary>
    public IEnumerable<OwnUser> ExporterUser => Monitoring is null ? [] : [OwnUser.Exporter];
}
