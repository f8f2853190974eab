using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace RedisInfra.Provider.Security;

/// <summary>A certificate and its private key, both as PEM.</summary>
internal sealed record KeyPair(string Certificate, string PrivateKey);

/// <summary>Creates CAs, and certificates that they sign.</summary>
internal static class CertificateMaker
{
    /// <summary>Clocks of nodes may be a little behind.</summary>
    private static readonly TimeSpan s_clockSkew = TimeSpan.FromHours(1);

    private const string ServerUse = "1.3.6.1.5.5.7.3.1";
    private const string ClientUse = "1.3.6.1.5.5.7.3.2";

    public static KeyPair CreateCa(string name, DateTimeOffset now, TimeSpan validity)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = Request(name, key);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, true, 0, true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(
            X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign, true));
        using var certificate = request.CreateSelfSigned(now - s_clockSkew, now + validity);
        return new KeyPair(certificate.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem());
    }

    /// <param name="names">The DNS names of the servers; the first is also the subject.</param>
    /// <param name="validity">The time until the certificate expires. It never outlives the CA.</param>
    public static KeyPair CreateServer(
        KeyPair ca, IReadOnlyList<string> names, DateTimeOffset now, TimeSpan validity)
    {
        using var issuer = X509Certificate2.CreateFromPem(ca.Certificate, ca.PrivateKey);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = Request(names[0], key);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(false, false, 0, true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, true));
        // Members are servers and clients of one another.
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension(
            [new Oid(ServerUse), new Oid(ClientUse)], false));
        request.CertificateExtensions.Add(
            X509AuthorityKeyIdentifierExtension.CreateFromCertificate(issuer, true, false));
        var subjects = new SubjectAlternativeNameBuilder();
        foreach (var name in names)
        {
            if (System.Net.IPAddress.TryParse(name, out var address))
                subjects.AddIpAddress(address);
            else
                subjects.AddDnsName(name);
        }

        request.CertificateExtensions.Add(subjects.Build());
        var end = now + validity < issuer.NotAfter ? now + validity : issuer.NotAfter;
        using var certificate = request.Create(issuer, now - s_clockSkew, end, RandomNumberGenerator.GetBytes(16));
        return new KeyPair(certificate.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem());
    }

    private static CertificateRequest Request(string name, ECDsa key)
    {
        // A common name has at most 64 characters (RFC 5280).
        var subject = new X500DistinguishedNameBuilder();
        subject.AddCommonName(name.Length <= 64 ? name : name[..64]);
        var request = new CertificateRequest(subject.Build(), key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, false));
        return request;
    }
}
