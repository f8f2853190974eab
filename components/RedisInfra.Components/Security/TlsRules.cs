namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisTlsArgs"/>.</summary>
internal static class TlsRules
{
    private const int MaxDays = 36_500;

    public static void Check(RedisTlsArgs? tls, Violations violations)
    {
        if (tls is null)
            return;
        violations.Check(tls.Names, names =>
        {
            foreach (var name in names.Where(name => !IsHost(name)))
            {
                violations.AddMalformed(
                    "Tls.Names", name, "a DNS name or an IP address",
                    "Write it like redis.example.com, *.example.com or 10.1.2.3.");
            }

            if (tls.SecretName is not null && names.Length > 0)
                AddIneffective("Names", "Tls.SecretName", violations);
        });
        if (tls.Validity is { } validity)
        {
            violations.RequireRange("Tls.Validity", validity, TimeSpan.FromDays(1), TimeSpan.FromDays(MaxDays));
            if (tls.SecretName is not null)
                AddIneffective("Validity", "Tls.SecretName", violations);
        }

        var hasOwnCa = tls is { SecretName: null, Issuer: null };
        var source = tls.SecretName is null ? "Tls.Issuer" : "Tls.SecretName";
        if (!hasOwnCa && tls.Revision is not null)
            AddIneffective("Revision", source, violations);
        if (!hasOwnCa && tls.NextRevision is not null)
            AddIneffective("NextRevision", source, violations);
        if (hasOwnCa && tls.ClientCertificates)
        {
            violations.AddConflict(
                "Tls.ClientCertificates", "neither `Tls.SecretName` nor `Tls.Issuer` is set",
                "The component's own CA signs no certificates for clients.",
                "Use a Secret or an issuer whose CA also signs the certificates of your applications.");
        }

        if (tls is { Issuer: not null, SecretName: not null })
            violations.AddConflict("Tls.SecretName", "`Tls.Issuer` is set", "There can only be one certificate.");

        if (tls.Issuer is null && (tls.IssuerKind ?? tls.IssuerGroup) is not null)
        {
            violations.AddMissing(
                "Tls.Issuer", "The issuer has a kind or a group, but cert-manager also needs its name.");
        }
    }

    private static bool IsHost(string name) =>
        !name.Contains(' ', StringComparison.Ordinal) && name.Length > 0
        && Uri.CheckHostName(name.StartsWith("*.", StringComparison.Ordinal) ? name[2..] : name)
            != UriHostNameType.Unknown;

    private static void AddIneffective(string name, string by, Violations violations) => violations.AddConflict(
        $"Tls.{name}", $"`{by}` is set", "The component doesn't create the certificate, so the setting has no effect.",
        $"Remove `Tls.{name}`.");
}
