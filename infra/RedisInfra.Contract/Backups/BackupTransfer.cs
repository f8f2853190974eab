using System.Security.Cryptography;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Backups;

/// <summary>
/// How a Job sends a backup to the command line. The command line sends a random token. The Job answers with a line of
/// JSON, which is a <see cref="StoredBackup"/>, and then with the decrypted files in the order of the manifest. The Job
/// ends when it gets one more byte. The files of <see cref="RestoreRequest.Flushed"/> go the other way after the token,
/// and the Job confirms them with one byte.
/// </summary>
public static class BackupTransfer
{
    /// <summary>The length of a token.</summary>
    public const int TokenBytes = 32;

    /// <summary>The error for a failed download, whether the Job or the command line notices it.</summary>
    public static DiagnosticException Failure(string id, string why) => new(SharedErrors.FileDamaged.At(
        id, $"The download has failed: {why}.", remedy: "Download again. If that fails too, choose another backup."));

    /// <summary>
    /// The SHA-256 of the token. The Job only gets this digest, because everybody who can read its pod sees its
    /// arguments.
    /// </summary>
    public static string Digest(byte[] token) => Convert.ToHexStringLower(SHA256.HashData(token));
}
