using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Security;

/// <summary>A Secret with a certificate for servers.</summary>
/// <param name="Secret">Its name.</param>
/// <param name="Files">Its files as text; null if it doesn't exist.</param>
internal sealed record CertificateFact(string Secret, ImmutableDictionary<string, string>? Files)
{
    /// <summary>The file with the CA certificate.</summary>
    public const string CaFile = "ca.crt";

    private const string Certificate = "tls.crt", Key = "tls.key";

    public static CertificateFact Read(string name, V1Secret? secret) =>
        new(name, secret?.Strings().ToImmutableDictionary());

    /// <summary>
    /// The reason why servers or their clients can't use the certificate, and what to do; null if they can use it.
    /// </summary>
    /// <param name="hosts">The names that the certificate must match.</param>
    /// <param name="now">The present time.</param>
    public (string Why, string Fix)? ProblemFor(IEnumerable<string> hosts, DateTimeOffset now)
    {
        if (Files is null)
            return ("there is no such Secret", "Create the Secret in the namespace of the deployment.");
        string[] missing =
            [.. new[] { Certificate, Key, CaFile }.Where(name => Files.GetValueOrDefault(name, "") == "")];
        if (missing.Length > 0)
            return ($"the Secret has no {string.Join(", ", missing)}", "Add the missing keys, as PEM.");
        try
        {
            using var certificate = X509Certificate2.CreateFromPem(Files[Certificate], Files[Key]);
            return Problem(certificate, hosts, now);
        }
        catch (Exception exception) when (exception is CryptographicException or ArgumentException)
        {
            return ("its files aren't a certificate with its private key and CA", "Replace them by valid PEM.");
        }
    }

    private (string Why, string Fix)? Problem(
        X509Certificate2 certificate, IEnumerable<string> hosts, DateTimeOffset now)
    {
        if (certificate.NotAfter <= now)
            return ($"the certificate expired on {certificate.NotAfter.ToUniversalTime():yyyy-MM-dd}", "Renew it.");
        string[] others = [.. hosts.Where(host => !certificate.MatchesHostname(host))];
        if (others.Length > 0)
        {
            return (
                $"the certificate isn't valid for {string.Join(", ", others)}",
                "Add these names to it; a wildcard is enough for the pods.");
        }

        using var chain = new PemCertificates(Files![Certificate]);
        return chain.IsSignedBy(Files[CaFile], validAt: now)
            ? null
            : ($"the certificate isn't signed by {CaFile}", $"Put the certificate of its CA into {CaFile}.");
    }
}
