using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Checks in a preview whether the Kubernetes cluster has what a component needs, and refuses the component otherwise.
/// All objects of the component depend on it. It checks only what has changed since the last <c>up</c>. During
/// <c>up</c> it creates the namespace if that is declared, and replaces pods that can't start. Every component declares
/// one.
/// </summary>
internal sealed class Preflight(string name, PreflightArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<Preflight, PreflightArgs>(name, args, options);
