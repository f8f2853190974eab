using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// A certificate for servers, and the certificate authority that signed it. Both are in the state. Updates renew them
/// before they expire. The provider <c>pulumi-resource-redisinfra</c> implements it.
/// </summary>
internal sealed class ServerCertificate : CustomResource
{
    /// <summary>The token of the resource.</summary>
    public const string Token = "redisinfra:index:ServerCertificate";

    /// <summary>Declares the certificate <paramref name="name"/>.</summary>
    public ServerCertificate(string name, ServerCertificateArgs args, CustomResourceOptions? options = null)
        : base(Token, name, args, CustomResourceOptions.Merge(
            new CustomResourceOptions { AdditionalSecretOutputs = { "privateKey", "caPrivateKey" } },
            options ?? new CustomResourceOptions()))
    {
    }

    /// <summary>The certificate as PEM.</summary>
    [Output("certificate")]
    public Output<string> Certificate { get; private set; } = null!;

    /// <summary>The private key of the certificate as PEM. It is a secret.</summary>
    [Output("privateKey")]
    public Output<string> PrivateKey { get; private set; } = null!;

    /// <summary>The certificate of the authority as PEM.</summary>
    [Output("caCertificate")]
    public Output<string> CaCertificate { get; private set; } = null!;
}
