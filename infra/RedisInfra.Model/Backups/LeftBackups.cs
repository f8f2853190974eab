using RedisInfra.Model.Errors;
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
        if ((backup.Manifest?.Deployment ?? backup.NamedDeployment) != settings.Deployment)
            return null;
        if (backup.NamedKey is { } key && key != settings.FingerprintOrNone())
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

    /// <summary>Chooses the left backups of one key or of one Kubernetes cluster, which a person wants to delete.
    /// </summary>
    /// <param name="stored">All folders.</param>
    /// <param name="settings">The deployment.</param>
    /// <param name="origin">A fingerprint, <see cref="BackupKey.None"/>, or the identity of a cluster.</param>
    /// <returns>The ids to delete, and the ids that stay because keys may have disappeared after them.</returns>
    /// <exception cref="DiagnosticException">There are none, or they may be the only usable backups.</exception>
    public static (List<string> Deleted, List<string> Held) ChooseToDelete(
        IReadOnlyList<StoredBackup> stored, BackupSettings settings, string origin)
    {
        var ids = stored.Where(backup => ReasonFor(backup, settings) is not null)
            .Where(backup => backup.NamedKey == origin || backup.Manifest?.ClusterIdentity == origin)
            .Select(backup => backup.Id).ToList();
        var isCurrent = origin == settings.FingerprintOrNone() || origin == settings.ClusterIdentity;
        if (isCurrent)
            throw Refusal("that is this deployment's own key or Kubernetes cluster", "See redisinfra backup list.");
        if (ids is [])
            throw Refusal("no backup is left of that key or Kubernetes cluster", "See redisinfra backup list.");

        var hasTestedBackup = stored.Any(backup => settings.IsOwn(backup) && backup.Test?.HasPassed == true);
        if (!hasTestedBackup)
        {
            throw Refusal(
                "no backup with this deployment's key and from its Kubernetes cluster has passed a test",
                "Check that the servers have your data, and run redisinfra backup run and redisinfra backup verify.");
        }

        var held = new BackupHolds(stored).FindProtected();
        return (ids.FindAll(id => !held.Contains(id)), ids.FindAll(held.Contains));

        DiagnosticException Refusal(string why, string remedy) => new(
            BackupKeyErrors.LeftBackupsNotDeleted.At(settings.Place, $"Nothing was deleted: {why}.", remedy: remedy));
    }
}
