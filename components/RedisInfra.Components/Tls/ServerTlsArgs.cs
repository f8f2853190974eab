using Pulumi;

namespace RedisInfra.Components;

/// <summary>The TLS settings of connections to Redis servers.</summary>
internal sealed class ServerTlsArgs : ResourceArgs
{
    /// <summary>Whether the members use TLS.</summary>
    [Input("enabled", required: true)]
    public Input<bool> Enabled { get; set; } = null!;

    /// <summary>The certificate authority.</summary>
    /// <value>PEM; the machine's authorities unless set.</value>
    [Input("caCertificate")]
    public Input<string>? CaCertificate { get; set; }

    /// <summary>Whether the certificate may name another host, which is necessary through a tunnel.</summary>
    /// <value>false unless set.</value>
    [Input("skipNameCheck")]
    public Input<bool>? SkipNameCheck { get; set; }
}
