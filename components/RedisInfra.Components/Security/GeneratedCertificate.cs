using Pulumi;
using RedisInfra.Model.Security;

namespace RedisInfra.Components;

/// <summary>
/// A certificate for servers, and the CA that signed it. Both are in the Pulumi state. Updates renew them before they
/// expire.
/// </summary>
internal sealed class GeneratedCertificate(
    string name, SpecArgs<GeneratedCertificateSpec> args, CustomResourceOptions options)
    : RedisInfraResource<GeneratedCertificate, SpecArgs<GeneratedCertificateSpec>>(name, args, options)
{
    /// <summary>The certificate as PEM.</summary>
    [Output("certificate")]
    public Output<string> Certificate { get; private set; } = null!;

    /// <summary>The private key of the certificate as PEM. It is a secret.</summary>
    [Output("privateKey"), Secret]
    public Output<string> PrivateKey { get; private set; } = null!;

    /// <summary>The certificate of the CA as PEM.</summary>
    [Output("caCertificate")]
    public Output<string> CaCertificate { get; private set; } = null!;

    /// <summary>The private key of the CA as PEM.</summary>
    [Output("caPrivateKey"), Secret]
    public Output<string> CaPrivateKey { get; private set; } = null!;

    /// <summary>The certificate of the next revision's CA as PEM; empty if there is none.</summary>
    [Output("nextCaCertificate")]
    public Output<string> NextCaCertificate { get; private set; } = null!;

    /// <summary>The private key of that CA as PEM; empty if there is none.</summary>
    [Output("nextCaPrivateKey"), Secret]
    public Output<string> NextCaPrivateKey { get; private set; } = null!;
}
