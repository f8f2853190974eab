using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace RedisInfra.Provider.Shared;

/// <summary>The certificates of a PEM file: a server's certificate and its intermediates, or a bundle of CAs.</summary>
internal sealed class PemCertificates : IDisposable
{
    private readonly X509Certificate2Collection _certificates = [];

    /// <param name="pem">The text of the file. If it is malformed, there are no certificates.</param>
    public PemCertificates(string pem)
    {
        try
        {
            _certificates.ImportFromPem(pem);
        }
        catch (CryptographicException)
        {
            // Servers refuse to load such a file, and report that themselves.
        }
    }

    public IReadOnlyList<X509Certificate2> All => [.. _certificates];

    /// <summary>Whether the first certificate is signed by one of the CAs.</summary>
    /// <param name="caPem">The CAs that are trusted.</param>
    /// <param name="validAt">The time at which the whole chain must be valid; null if the time doesn't count.</param>
    public bool IsSignedBy(string caPem, DateTimeOffset? validAt)
    {
        using var trusted = new PemCertificates(caPem);
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.DisableCertificateDownloads = true;
        chain.ChainPolicy.CustomTrustStore.AddRange(trusted._certificates);
        chain.ChainPolicy.ExtraStore.AddRange(_certificates);
        if (validAt is { } time)
            chain.ChainPolicy.VerificationTime = time.UtcDateTime;
        else
            chain.ChainPolicy.VerificationFlags = X509VerificationFlags.IgnoreNotTimeValid;

        try
        {
            return _certificates.Count > 0 && chain.Build(_certificates[0]);
        }
        catch (CryptographicException)
        {
            return false;
        }
    }

    public void Dispose()
    {
        foreach (var certificate in _certificates)
            certificate.Dispose();
    }
}
