using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Encryption with TLS: for clients at port 6380, and for replication, the cluster bus, Sentinels, scripts and the
/// provider. Without <see cref="SecretName"/>, the component has a CA of its own, in the Pulumi state.
/// </summary>
public sealed class RedisTlsArgs : ResourceArgs
{
    /// <summary>
    /// An existing Secret in the component's namespace with tls.crt, tls.key and ca.crt, for example one that
    /// cert-manager renews. Servers use renewed certificates without a restart.
    /// </summary>
    /// <value>A name; none unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public Input<string>? SecretName { get; set; }

    /// <summary>
    /// The name of an issuer of cert-manager that signs the certificate, instead of the component's own CA. The issuer
    /// must put its CA into the Secret (ca.crt), like issuers of the types CA and Vault.
    /// </summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live | ChangeKind.Restart)]
    public Input<string>? Issuer { get; set; }

    /// <summary>The kind of the issuer.</summary>
    /// <value>For example <c>ClusterIssuer</c>; <c>Issuer</c> unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? IssuerKind { get; set; }

    /// <summary>The API group of the issuer.</summary>
    /// <value>cert-manager.io unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? IssuerGroup { get; set; }

    /// <summary>
    /// Whether clients must present a certificate that the CA has signed. This needs <see cref="SecretName"/> or
    /// <see cref="Issuer"/>, because the component's own CA signs no certificates for clients.
    /// </summary>
    /// <value>false unless set.</value>
    [OnChange(ChangeKind.Live | ChangeKind.Restart)]
    public bool ClientCertificates { get; set; }

    /// <summary>
    /// Whether clients can also connect without TLS, at port 6379, or at the same port with twemproxy. Set it while you
    /// migrate your applications to TLS.
    /// </summary>
    /// <value>false unless set.</value>
    [OnChange(ChangeKind.Live | ChangeKind.Restart)]
    public bool PlainText { get; set; }

    /// <summary>Additional DNS names and IP addresses in the certificate.</summary>
    /// <value>The names of Services and pods unless set.</value>
    [OnChange(ChangeKind.Live)]
    public InputList<string> Names { get; set; } = new();

    /// <summary>
    /// The time until the certificate expires. An update renews it when less than a third of this time is left.
    /// cert-manager renews its certificates by itself.
    /// </summary>
    /// <value>
    /// 1 to 36500 days, rounded down; 3650 days unless set, or the default of cert-manager with an issuer.
    /// </value>
    [OnChange(ChangeKind.Live)]
    public TimeSpan? Validity { get; set; }

    /// <summary>
    /// Any string. When it changes, the component gets a new CA and a new certificate, for example because a key has
    /// leaked. That locks applications out, unless <see cref="NextRevision"/> has prepared the CA.
    /// </summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public string? Revision { get; set; }

    /// <summary>
    /// The next value of <see cref="Revision"/>. Its CA is created now, and added to the CAs that applications get.
    /// Restart the applications, and then set <see cref="Revision"/> to this value.
    /// </summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public string? NextRevision { get; set; }
}
