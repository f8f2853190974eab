using System.Security.Cryptography;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Backups;

/// <summary>
/// How a Job sends a backup to the command line. The command line sends a random token. The Job answers with a line of
/// JSON, which is a <see cref="StoredBackup"/>, and then with the decrypted files in the order of the manifest. The Job
/// ends when it gets one more byte.
/// </summary>
public static class BackupTransfer
{
    /// <summary>The length of a token.</summary>
    public const int TokenBytes = 32;

    /// <summary>The failure of either side.</summary>
    public static DiagnosticException Failure(string id, string why) => new(BackupErrors.FileDamaged.At(
        id, $"The download has failed: {why}.", remedy: "Download again. If that fails too, choose another backup."));

    /// <summary>What the Job knows of the token. Everybody who can read its pod sees this.</summary>
    public static string Digest(byte[] token) => Convert.ToHexStringLower(SHA256.HashData(token));
}
