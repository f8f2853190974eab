using Pulumi;

namespace RedisInfra.Components;

/// <summary>The data that the builders of the volumes need.</summary>
/// <param name="Name">The component's name.</param>
/// <param name="Component">The component.</param>
/// <param name="Namespace">The namespace. It is known after all inputs are validated.</param>
/// <param name="Access">Access to the Kubernetes cluster; null if only a provider or a parent has it.</param>
internal sealed record NfsVolumesScope(
    string Name, NfsVolumes Component, Output<string> Namespace, KubernetesAccessArgs? Access)
    : ComponentScope(Name, Component, Namespace, Access)
{
    /// <summary>All children are volumes and claims, which no ordinary change replaces.</summary>
    public override bool? ProtectsChildren => null;
}
