using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Backups;

/// <summary>
/// The Secret with the record of a restore, as far as backups and <c>status</c> read it. It only exists while a restore
/// is unfinished. They trust nothing else, because an application can create and delete a marker in a server.
/// </summary>
public static class RestoreSecret
{
    /// <summary>The entry of that Secret with the summary of the restore.</summary>
    public const string UnfinishedEntry = "unfinished";

    /// <summary>The entry with the id of the backup that retention must keep; empty for other sources.</summary>
    public const string BackupEntry = "backup";

    /// <summary>The folder in which the Job of a backup mounts that Secret, if the Secret exists.</summary>
    public const string Folder = "/etc/redisinfra-restore";

    public const string BackupPath = $"{Folder}/{BackupEntry}";

    /// <summary>The deployment, or "name-pool", whose record has this name.</summary>
    public static string OwnerOf(string secret) => secret[..^$"-{BackupLayout.RestoreRole}".Length];

    /// <summary>The name of the record that belongs to the backups with this name.</summary>
    public static string NameBeside(string backups) => backups[..^BackupLayout.Role.Length] + BackupLayout.RestoreRole;

    /// <summary>The finding of <c>status</c>, and the refusal of a backup.</summary>
    /// <param name="where">The restore or its deployment.</param>
    /// <param name="summary">The text of <see cref="UnfinishedEntry"/>.</param>
    public static Diagnostic Unfinished(string where, string summary) => SharedErrors.RestoreUnfinished.At(
        where, $"The restore of {summary} hasn't finished, so keys may be missing, and no backup is taken.");
}
