using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of <see cref="ServerCertificate"/>.</summary>
internal sealed class ServerCertificateArgs : ResourceArgs
{
    /// <summary>The name of the certificate authority.</summary>
    [Input("name", required: true)]
    public Input<string> Name { get; set; } = null!;

    /// <summary>The DNS names and IP addresses of the servers.</summary>
    /// <value>One or more.</value>
    [Input("names", required: true)]
    public InputList<string> Names { get; set; } = new();

    /// <summary>The time until the certificate expires.</summary>
    /// <value>Days.</value>
    [Input("validityDays", required: true)]
    public Input<int> ValidityDays { get; set; } = null!;

    /// <summary>The deployment that keeps a copy in a Secret, so that the certificate survives a lost state.</summary>
    /// <value>No copy unless set.</value>
    [Input("kubernetes")]
    public Input<KubernetesTargetArgs>? Kubernetes { get; set; }

    /// <summary>Any text. When it changes, authority and certificate are replaced.</summary>
    /// <value>None unless set.</value>
    [Input("revision")]
    public Input<string>? Revision { get; set; }
}
