using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of <see cref="IssuedCertificate"/>.</summary>
internal sealed class IssuedCertificateArgs : ResourceArgs
{
    /// <summary>The Kubernetes cluster.</summary>
    [Input("kubernetes", required: true)]
    public Input<KubernetesTargetArgs> Kubernetes { get; set; } = null!;

    /// <summary>The Certificate, as JSON. Its Secret has the same name.</summary>
    [Input("certificate", required: true)]
    public Input<string> Certificate { get; set; } = null!;

    /// <summary>The DNS names and IP addresses of the servers.</summary>
    /// <value>One or more.</value>
    [Input("names", required: true)]
    public InputList<string> Names { get; set; } = new();
}
