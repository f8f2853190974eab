using Pulumi;

namespace RedisInfra.Components;

/// <summary>An issuer of cert-manager that signs the certificate of a component.</summary>
public sealed class RedisIssuerArgs : ResourceArgs
{
    /// <summary>The name of the issuer.</summary>
    /// <value>It must be set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? Name { get; set; }

    /// <summary>The kind of the issuer.</summary>
    /// <value>For example ClusterIssuer; Issuer unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string> Kind { get; set; } = "Issuer";

    /// <summary>The API group of the issuer.</summary>
    /// <value>cert-manager.io unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string> Group { get; set; } = "cert-manager.io";
}
