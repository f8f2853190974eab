namespace RedisInfra.Model.Tls;

/// <summary>The files of TLS, as PEM.</summary>
/// <param name="Certificate">The server's certificate.</param>
/// <param name="Key">Its private key.</param>
/// <param name="Authority">The authorities that are trusted.</param>
public sealed record Certificates(string Certificate, string Key, string Authority)
{
    /// <summary>Never the key.</summary>
    public override string ToString() => nameof(Certificates);
}
