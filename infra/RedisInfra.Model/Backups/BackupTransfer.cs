using System.Security.Cryptography;

namespace RedisInfra.Model.Backups;

/// <summary>
/// How a Job sends a backup to the command line. That sends a random token. The Job answers with a line of JSON, which
/// is a <see cref="StoredBackup"/>, and then with the decrypted files in the order of the manifest. It ends when it
/// gets one more byte.
/// </summary>
public static class BackupTransfer
{
    /// <summary>The length of a token.</summary>
    public const int TokenBytes = 32;

    /// <summary>What the Job knows of the token. Everybody who can read its pod sees this.</summary>
    public static string Digest(byte[] token) => Convert.ToHexStringLower(SHA256.HashData(token));
}
