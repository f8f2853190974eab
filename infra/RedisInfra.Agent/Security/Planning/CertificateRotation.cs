using RedisInfra.Contract.Documents;

namespace RedisInfra.Agent.Security.Planning;

/// <summary>
/// The certificates that a server uses. If a certificate and its CA change together, other pods don't know the new CA
/// yet. The change then has three steps: the server trusts both CAs, later uses the new certificate, and finally stops
/// trusting the old CA.
/// </summary>
/// <param name="Used">The certificate, the key and the trusted CAs that the server is given.</param>
/// <param name="Authority">The CA from before the change; null while TLS is off.</param>
/// <param name="Since">When a change began that isn't complete; null if there is none.</param>
public sealed record CertificateRotation(Certificates Used, string? Authority, DateTimeOffset? Since = null)
    : IDocument
{
    /// <summary>The time after which the kubelets have written a changed Secret to all pods.</summary>
    public static readonly TimeSpan Spread = TimeSpan.FromSeconds(150);

    /// <summary>What a server uses from now on; null if it never had TLS.</summary>
    /// <param name="before">The certificates that the server has used so far; null if it never had TLS.</param>
    /// <param name="mounted">What the pod mounts; null without TLS.</param>
    public static CertificateRotation? Next(CertificateRotation? before, Certificates? mounted, DateTimeOffset now)
    {
        if (mounted is null)
            return before is null ? null : new(before.Used, null);
        var settled = new CertificateRotation(mounted, mounted.CaCertificate);
        if (before?.Authority is not { } oldCa || oldCa == mounted.CaCertificate)
            return settled;

        var hasOnlyCaChanged = before.Since is null && mounted.Certificate == before.Used.Certificate;
        var since = before.Since ?? now;
        if (hasOnlyCaChanged || now - since >= 2 * Spread)
            return settled;

        var used = now - since >= Spread ? mounted : before.Used;
        return new(used with { CaCertificate = $"{mounted.CaCertificate}\n{oldCa}" }, oldCa, since);
    }
}

/// <summary>The files of TLS, as PEM.</summary>
/// <param name="Certificate">The server's certificate.</param>
/// <param name="Key">Its private key.</param>
/// <param name="CaCertificate">The CAs that are trusted.</param>
public sealed record Certificates(string Certificate, string Key, string CaCertificate)
{
    /// <summary>Returns the type's name, so that the private key is never printed.</summary>
    public override string ToString() => nameof(Certificates);
}
