namespace RedisInfra.Contract.Backups;

/// <summary>
/// How retention learns which backup a restore needs. The Jobs of backups mount two Secrets for it, because an update
/// only changes the CronJobs after its restore has finished. What is declared has a Secret of its own, which exists
/// even if the check of the restore fails. The backup that <c>latest</c> means is in the record of the restore.
/// </summary>
public static class RestoredBackup
{
    /// <summary>The entry of both Secrets with the id of the backup. Without an id, no backup is kept.</summary>
    public const string Entry = "backup";

    /// <summary>The entry with the declared request, which <c>status</c> compares with the record.</summary>
    public const string RequestEntry = "request";

    /// <summary>The folder in which the Job of a backup mounts the Secret with the declared id, if it exists.</summary>
    public const string Folder = "/etc/redisinfra-restore-source";

    /// <summary>The paths of both entries in the Job of a backup.</summary>
    public static IReadOnlyList<string> Paths { get; } = [$"{Folder}/{Entry}", $"{RestoreSecret.Folder}/{Entry}"];

    /// <summary>The name of the Secret with the declared id and request.</summary>
    /// <param name="restore">The name of the restore's Job.</param>
    public static string SecretOf(string restore) => $"{restore}-source";
}
