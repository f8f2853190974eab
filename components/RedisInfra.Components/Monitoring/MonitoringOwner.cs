namespace RedisInfra.Components;

/// <summary>The component that objects of the Prometheus operator belong to, and their metadata.</summary>
/// <param name="Name">The name of the component.</param>
/// <param name="Namespace">The namespace of the component.</param>
/// <param name="ObjectNamespace">The namespace of the objects.</param>
/// <param name="Labels">The labels that the caller declared.</param>
/// <param name="OwnLabels">The labels that the component adds.</param>
internal sealed record MonitoringOwner(
    string Name, string Namespace, string ObjectNamespace, IReadOnlyDictionary<string, string> Labels,
    IReadOnlyDictionary<string, string> OwnLabels);
