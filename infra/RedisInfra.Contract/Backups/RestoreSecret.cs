using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Backups;

/// <summary>The Secret with the record of a restore, as far as the Job of a backup reads it.</summary>
public static class RestoreSecret
{
    /// <summary>The entry of that Secret with the summary of the restore. It is empty if none is unfinished.</summary>
    public const string UnfinishedEntry = "unfinished";

    /// <summary>The folder in which the Job of a backup mounts that Secret, if the Secret exists.</summary>
    public const string Folder = "/etc/redisinfra-restore";

    /// <summary>The finding of <c>status</c>, and the refusal of a backup.</summary>
    /// <param name="where">The restore or its deployment.</param>
    /// <param name="summary">The text of <see cref="UnfinishedEntry"/>.</param>
    public static Diagnostic Unfinished(string where, string summary) => SharedErrors.RestoreUnfinished.At(
        where, $"The restore of {summary} hasn't finished, so keys may be missing, and no backup is taken.");
}
