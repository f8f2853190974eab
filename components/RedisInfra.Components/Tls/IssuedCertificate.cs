using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// A Certificate of cert-manager and its Secret. An update returns when the Secret contains a certificate that servers
/// can use. The provider <c>pulumi-resource-redisinfra</c> implements it.
/// </summary>
internal sealed class IssuedCertificate : CustomResource
{
    /// <summary>The token of the resource.</summary>
    public const string Token = "redisinfra:index:IssuedCertificate";

    /// <summary>Declares the certificate <paramref name="name"/>.</summary>
    public IssuedCertificate(string name, IssuedCertificateArgs args, CustomResourceOptions? options = null)
        : base(Token, name, args, options)
    {
    }

    /// <summary>The certificate of the authority as PEM.</summary>
    [Output("caCertificate")]
    public Output<string> CaCertificate { get; private set; } = null!;
}
