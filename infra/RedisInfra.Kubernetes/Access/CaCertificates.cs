using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes;

/// <summary>The CAs that an entry of the kubeconfig trusts.</summary>
internal static class CaCertificates
{
    /// <summary>
    /// The policy for validating a server's certificate; null to use the system's CAs. The client library's SslCaCerts
    /// isn't used, because it accepts certificates that were issued for other servers.
    /// </summary>
    public static X509ChainPolicy? ReadPolicy(JsonObject entry, string prefix = "")
    {
        var certificates = new X509Certificate2Collection();
        if (entry.Text(prefix + "certificate-authority-data") is { } data)
            certificates.ImportFromPem(Encoding.UTF8.GetString(Convert.FromBase64String(data)));
        else if (entry.Text(prefix + "certificate-authority") is { } file)
            certificates.ImportFromPemFile(file);

        if (certificates.Count == 0)
            return null;

        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
        policy.CustomTrustStore.AddRange(certificates);
        return policy;
    }
}
