using Pulumi;

namespace RedisInfra.Components;

/// <summary>The data that all builders of the component's objects need.</summary>
/// <param name="Component">The component.</param>
/// <param name="Args">The arguments of the component.</param>
/// <param name="Spec">The plain arguments.</param>
/// <param name="Namespace">The namespace. It is known after all inputs are validated.</param>
/// <param name="Access">The Kubernetes cluster.</param>
internal sealed record RedisStandaloneScope(
    RedisStandalone Component, RedisStandaloneArgs Args, RedisStandaloneSpec Spec,
    Output<string> Namespace, KubernetesAccessArgs Access)
    : RedisScope(Spec.Name, Component, Namespace, Access, Args);
