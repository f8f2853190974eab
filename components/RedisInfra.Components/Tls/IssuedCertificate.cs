using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// A Certificate of cert-manager and its Secret. An update returns when the Secret contains a certificate that servers
/// can use.
/// </summary>
internal sealed class IssuedCertificate(string name, IssuedCertificateArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<IssuedCertificate, IssuedCertificateArgs>(name, args, options)
{
    /// <summary>The certificate of the authority as PEM.</summary>
    [Output("caCertificate")]
    public Output<string> CaCertificate { get; private set; } = null!;
}
