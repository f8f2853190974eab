using RedisInfra.Agent.Errors;
using RedisInfra.Contract.Backups;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>Recognizes the errors with which rclone refuses the TLS certificate of a backup storage.</summary>
public static class TargetCertificate
{
    private const string GoPrefix = "x509: ";

    /// <summary>The finding for an error of rclone; null if the error isn't about a certificate.</summary>
    public static Diagnostic? FindRefusal(BackupSettings settings, string error)
    {
        var start = error.IndexOf(GoPrefix, StringComparison.Ordinal);
        if (start < 0)
            return null;

        var why = error[(start + GoPrefix.Length)..].TrimEnd('.');
        var s3 = settings.Restore is null ? "backups.to.s3" : "restore.from.s3";
        var isUnknownCa = why.Contains("unknown authority", StringComparison.Ordinal);
        return AgentErrors.CertificateRefused.At(
            settings.Place, $"The server's certificate isn't trusted: {why}.",
            remedy: isUnknownCa
                ? $"Set {s3}.caSecretName to a Secret whose entry ca.crt has the CA of this certificate, in PEM format."
                : $"Give the server a valid certificate for the host name in {s3}.endpoint.");
    }
}
