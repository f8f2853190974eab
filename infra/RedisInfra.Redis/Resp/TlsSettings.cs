using System.Globalization;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace RedisInfra.Redis.Resp;

/// <summary>How a server's certificate is checked.</summary>
public sealed record TlsSettings
{
    /// <summary>PEM of the CA(s) to trust, and only these; null trusts what the system trusts.</summary>
    public string? CaCertificate { get; init; }

    /// <summary>Accept a certificate whose names don't match the host; its CA is checked all the same.</summary>
    public bool SkipNameCheck { get; init; }

    /// <summary>PEM of the certificate and the private key to present, if the server asks; null for none.</summary>
    public (string Certificate, string Key)? ClientCertificate { get; init; }

    /// <summary>
    /// The TLS settings for servers on Kubernetes, from their Secret. The servers may ask for a client certificate, and
    /// accept their own certificate for that.
    /// </summary>
    public static TlsSettings FromSecret(IReadOnlyDictionary<string, string> secret) => new()
    {
        CaCertificate = secret.GetValueOrDefault("ca.crt", ""),
        ClientCertificate = secret.GetValueOrDefault("tls.crt", "") is { Length: > 0 } certificate
            ? (certificate, secret.GetValueOrDefault("tls.key", "")) : null,
    };

    /// <summary>Does the handshake as a client and gives the encrypted stream.</summary>
    /// <exception cref="RedisConnectionException">The handshake failed; the stream is closed.</exception>
    public async ValueTask<Stream> WrapAsync(Stream stream, string host, CancellationToken cancellationToken)
    {
        var tls = new SslStream(stream, leaveInnerStreamOpen: false);
        var reason = "the server doesn't speak TLS at this port, or refuses ours";
        try
        {
            await tls.AuthenticateAsClientAsync(Options(host, problem => reason = problem), cancellationToken);
            return tls;
        }
        catch (Exception exception) when (exception is AuthenticationException or IOException or CryptographicException)
        {
            await tls.DisposeAsync();
            throw new RedisConnectionException(
                ConnectionFailure.Tls, $"no TLS connection to {host}: {reason}", exception);
        }
        catch
        {
            await tls.DisposeAsync();
            throw;
        }
    }

    /// <summary>Says which certificate of a chain has expired or isn't valid yet; null if there is none.</summary>
    /// <param name="chain">The server's certificate, followed by its CAs.</param>
    /// <param name="now">The current time.</param>
    internal static string? DescribeValidity(IEnumerable<X509Certificate2> chain, DateTimeOffset now)
    {
        foreach (var (index, certificate) in chain.Index())
        {
            var subject = index == 0 ? "its certificate" : "the certificate of its CA";
            if (certificate.NotAfter.ToUniversalTime() < now.UtcDateTime)
                return $"{subject} expired on {Format(certificate.NotAfter)}";
            if (certificate.NotBefore.ToUniversalTime() > now.UtcDateTime)
                return $"{subject} isn't valid until {Format(certificate.NotBefore)}";
        }

        return null;
    }

    private static string Format(DateTime time) =>
        time.ToUniversalTime().ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);

    private static string DescribeErrors(SslPolicyErrors errors, X509Chain? chain, string host)
    {
        if (errors == SslPolicyErrors.RemoteCertificateNameMismatch)
            return $"its certificate doesn't name {host}";

        var certificates = chain?.ChainElements.Select(element => element.Certificate) ?? [];
        return DescribeValidity(certificates, TimeProvider.System.GetUtcNow())
            ?? "its certificate isn't signed by a trusted CA or isn't valid";
    }

    private SslClientAuthenticationOptions Options(string host, Action<string> report)
    {
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = host,
            EnabledSslProtocols = SslProtocols.Tls12 | SslProtocols.Tls13,
            RemoteCertificateValidationCallback = (_, _, chain, errors) =>
            {
                if (SkipNameCheck)
                    errors &= ~SslPolicyErrors.RemoteCertificateNameMismatch;
                if (errors != SslPolicyErrors.None)
                    report(DescribeErrors(errors, chain, host));
                return errors == SslPolicyErrors.None;
            },
        };
        if (ClientCertificate is { } pem)
        {
            using var certificate = X509Certificate2.CreateFromPem(pem.Certificate, pem.Key);
            // Windows can't use the key of a certificate that was read from PEM.
            var pkcs12 = certificate.Export(X509ContentType.Pkcs12);
            options.ClientCertificates = [X509CertificateLoader.LoadPkcs12(pkcs12, null)];
        }

        if (CaCertificate is null)
            return options;
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        policy.CustomTrustStore.ImportFromPem(CaCertificate);
        options.CertificateChainPolicy = policy;
        return options;
    }
}
