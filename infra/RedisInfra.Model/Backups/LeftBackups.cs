using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Backups;

/// <summary>
/// The backups that may look like a deployment's own, but that its retention never deletes: backups with another key,
/// and backups of a deployment with the same namespace and name in another Kubernetes cluster.
/// </summary>
public static class LeftBackups
{
    /// <summary>Why retention leaves a backup alone, as a clause; null if the backup isn't one of these.</summary>
    public static string? ReasonFor(StoredBackup backup, BackupSettings settings)
    {
        if (backup.Manifest is { } manifest && manifest.Deployment != settings.Deployment)
            return null;
        if (backup.NamedKey is { } key && key != (settings.KeyFingerprint ?? BackupKey.None))
            return $"taken with {BackupKey.Describe(key)}";
        if (backup.Manifest is { } twin && twin.ClusterIdentity != settings.ClusterIdentity)
            return $"taken in the Kubernetes cluster {twin.ClusterIdentity}";
        return null;
    }

    /// <summary>The clause that a Job adds to its result, with its semicolon; "" if no backups are left.</summary>
    public static string Note(IReadOnlyList<StoredBackup> stored, BackupSettings settings)
    {
        var groups = stored.Select(backup => ReasonFor(backup, settings)).OfType<string>().CountBy(reason => reason)
            .Select(group => $"{Amounts.Count(group.Value, "backup")} {group.Key}").ToList();
        return groups is [] ? "" : $"; retention never deletes {Amounts.List(groups)}: see redisinfra backup list";
    }
}
