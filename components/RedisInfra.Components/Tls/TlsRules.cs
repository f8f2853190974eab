namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisTlsArgs"/>.</summary>
internal static class TlsRules
{
    private const int MaxDays = 36_500;

    public static void Check(RedisTlsArgs? tls, Violations found)
    {
        if (tls is null)
            return;
        found.Check(tls.Names, names =>
        {
            foreach (var name in names.Where(name => !IsHost(name)))
            {
                found.Add(
                    "RI2043", $"Tls.Names has \"{name}\"", "it is neither a DNS name nor an IP address",
                    "Write it like redis.example.com, *.example.com or 10.1.2.3");
            }

            if (tls.Secret is not null && names.Length > 0)
                AddIdle("Names", "Tls.Secret", found);
        });
        if (tls.ValidityDays is { } validity)
        {
            found.Check(validity, days =>
            {
                if (days is < 1 or > MaxDays)
                {
                    found.Add(
                        "RI2044", $"Tls.ValidityDays = {days}", "a certificate can't be valid for this time",
                        $"Set it to 1 to {MaxDays}");
                }
            });
            if (tls.Secret is not null)
                AddIdle("ValidityDays", "Tls.Secret", found);
        }

        if (tls is { Revision: not null, Secret: not null } or { Revision: not null, Issuer: not null })
            AddIdle("Revision", tls.Secret is null ? "Tls.Issuer" : "Tls.Secret", found);
        if (tls is { ClientCertificates: true, Secret: null, Issuer: null })
        {
            found.Add(
                "RI2029", "Tls.ClientCertificates is set without Tls.Secret or Tls.Issuer",
                "the component's own authority signs no certificates for clients",
                "Use a Secret or an issuer whose authority also signs those of your applications");
        }

        if (tls is { Issuer: not null, Secret: not null })
        {
            found.Add(
                "RI2027", "Tls.Secret and Tls.Issuer are both set", "there can only be one certificate",
                "Remove one of them");
        }

        if (tls.Issuer is null && (tls.IssuerKind ?? tls.IssuerGroup) is not null)
            found.Add("RI2028", "Tls.Issuer isn't set", "cert-manager needs the name of an issuer", "Set it");
    }

    private static bool IsHost(string name) =>
        !name.Contains(' ', StringComparison.Ordinal) && name.Length > 0
        && Uri.CheckHostName(name.StartsWith("*.", StringComparison.Ordinal) ? name[2..] : name)
            != UriHostNameType.Unknown;

    private static void AddIdle(string name, string by, Violations found) => found.Add(
        "RI2045", $"Tls.{name} and {by} are set", "the certificate isn't created here, so this has no effect",
        $"Remove Tls.{name}");
}
