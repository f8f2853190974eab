using Pulumi;
using RedisInfra.Model.Security;

namespace RedisInfra.Components;

/// <summary>
/// A Certificate of cert-manager and its Secret. An update returns when the Secret contains a certificate that servers
/// can use.
/// </summary>
internal sealed class IssuedCertificate(
    string name, SpecArgs<IssuedCertificateSpec> args, CustomResourceOptions options)
    : RedisInfraResource<IssuedCertificate, SpecArgs<IssuedCertificateSpec>>(name, args, options)
{
    /// <summary>The certificate of the CA as PEM.</summary>
    [Output("caCertificate")]
    public Output<string> CaCertificate { get; private set; } = null!;
}
