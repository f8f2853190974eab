namespace RedisInfra.Agent.Security.Planning;

/// <summary>The files of TLS, as PEM.</summary>
/// <param name="Certificate">The server's certificate.</param>
/// <param name="Key">Its private key.</param>
/// <param name="CaCertificate">The CAs that are trusted.</param>
public sealed record Certificates(string Certificate, string Key, string CaCertificate)
{
    /// <summary>Returns the type's name, so that the private key is never printed.</summary>
    public override string ToString() => nameof(Certificates);
}
