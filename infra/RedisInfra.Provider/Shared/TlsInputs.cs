using RedisInfra.Admin.Resp;

namespace RedisInfra.Provider.Shared;

/// <summary>The input <c>tls</c>.</summary>
internal static class TlsInputs
{
    /// <summary>Null for none.</summary>
    public static TlsSettings? Read(InputReader outer)
    {
        if (outer.Map("tls") is not { } reader)
            return null;
        var enabled = reader.Flag("enabled") ?? false;
        var ca = reader.Text("caCertificate");
        var skip = reader.Flag("skipNameCheck") ?? false;
        if (ca is not null && !ca.Contains("-----BEGIN CERTIFICATE-----", StringComparison.Ordinal))
            reader.Fail("caCertificate", "RI3111", "must be PEM: it begins with -----BEGIN CERTIFICATE-----");
        return enabled ? new TlsSettings { CaCertificate = ca, SkipNameCheck = skip } : null;
    }
}
