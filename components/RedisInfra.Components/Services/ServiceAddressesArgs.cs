using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of <see cref="ServiceAddresses"/>.</summary>
internal sealed class ServiceAddressesArgs : ResourceArgs
{
    /// <summary>The Kubernetes cluster, and the namespace of the Services.</summary>
    [Input("kubernetes", required: true)]
    public Input<KubernetesTargetArgs> Kubernetes { get; set; } = null!;

    /// <summary>
    /// The names of the Services with their unique ids. A Service that is created again has another one.
    /// </summary>
    [Input("services", required: true)]
    public InputMap<string> Services { get; set; } = new();
}
