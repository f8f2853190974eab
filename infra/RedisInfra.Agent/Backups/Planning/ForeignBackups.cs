using RedisInfra.Agent.Errors;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>
/// The backups that may look like a deployment's own, but that its retention never deletes: backups with another key,
/// and backups of a deployment with the same namespace and name in another Kubernetes cluster.
/// </summary>
public static class ForeignBackups
{
    /// <summary>Why retention leaves a backup alone, as a clause; null if the backup isn't one of these.</summary>
    public static string? ReasonFor(StoredBackup backup, BackupSettings settings)
    {
        if ((backup.Manifest?.Deployment ?? backup.NamedDeployment) != settings.Deployment)
            return null;
        if (backup.NamedFingerprint is { } key && key != settings.FingerprintOrNone())
            return $"taken with {BackupKey.Describe(key)}";
        if (backup.Manifest is { } twin && twin.ClusterIdentity != settings.ClusterIdentity)
            return $"taken in the Kubernetes cluster {twin.ClusterIdentity}";
        return null;
    }

    /// <summary>The clause that a Job adds to its result, with its semicolon; "" without foreign backups.</summary>
    public static string Note(IReadOnlyList<StoredBackup> stored, BackupSettings settings)
    {
        var groups = stored.Select(backup => ReasonFor(backup, settings)).OfType<string>().CountBy(reason => reason)
            .Select(group => $"{Amounts.Count(group.Value, "backup")} {group.Key}").ToList();
        return groups is [] ? "" : $"; retention never deletes {Amounts.List(groups)}: see redisinfra backup list";
    }

    /// <summary>Chooses the foreign backups of one key or of one Kubernetes cluster for deletion.</summary>
    /// <param name="stored">All folders.</param>
    /// <param name="settings">The deployment.</param>
    /// <param name="origin">A fingerprint, <see cref="BackupKey.None"/>, or the identity of a cluster.</param>
    /// <returns>The ids to delete.</returns>
    /// <exception cref="DiagnosticException">There are none, or they may be the only usable backups.</exception>
    public static List<string> ChooseToDelete(
        IReadOnlyList<StoredBackup> stored, BackupSettings settings, string origin)
    {
        var chosen = BackupOrder.NewestFirst(stored
            .Where(backup => ReasonFor(backup, settings) is not null)
            .Where(backup => backup.NamedFingerprint == origin || backup.Manifest?.ClusterIdentity == origin)
            .Select(backup => backup.AsClaimed()));
        var isCurrent = origin == settings.FingerprintOrNone() || origin == settings.ClusterIdentity;
        if (isCurrent)
            throw Refusal("that is this deployment's own key or Kubernetes cluster", "See redisinfra backup list.");
        if (chosen is [])
            throw Refusal("that key or Kubernetes cluster has no backups here", "See redisinfra backup list.");

        const string TestFirst =
            "Check that the servers have your data, and run redisinfra backup run and redisinfra backup verify.";
        var tested = new BackupHistory(settings, stored).NewestTested ?? throw Refusal(
            "no backup with this deployment's key and from its Kubernetes cluster has passed a test", TestFirst);
        var doubt = FindPossibleHold(stored, settings, chosen) ?? FindMissingKeys(chosen, tested);
        if (doubt is not null)
            throw Refusal(doubt, Docs.Link($"{TestFirst} See docs/runbooks/backups.md#foreign-backups."));
        return chosen.ConvertAll(backup => backup.Id);

        DiagnosticException Refusal(string why, string remedy) => new(
            AgentErrors.ForeignBackupsNotDeleted.At(
                settings.Place, $"Nothing was deleted: {why}.", remedy: remedy));
    }

    /// <summary>Any of the chosen backups may turn out to be the last good one before a drop.</summary>
    private static string? FindPossibleHold(
        IReadOnlyList<StoredBackup> stored, BackupSettings settings, List<StoredBackup> chosen)
    {
        var holds = new BackupHolds(stored);
        var origins = chosen.Select(backup => backup.Manifest?.Origin()).ToHashSet();
        if (holds.Held.Find(hold => origins.Contains(hold.Origin)) is { } held)
            return $"backup {held.Id} is held after a drop of keys, and hasn't been released";

        var kept = holds.FindProtected();
        var unknown = stored.FirstOrDefault(backup => backup.MayBecomeReadable() && settings.MayBeOwn(backup));
        var unclear = unknown ?? chosen.Find(backup => backup.Manifest is null || kept.Contains(backup.Id));
        return unclear is null ? null : $"keys may have disappeared after backup {unclear.Id}, which can't be checked";
    }

    private static string? FindMissingKeys(List<StoredBackup> chosen, StoredBackup tested)
    {
        var newest = chosen.Find(backup => backup.IsTrusted()) ?? chosen[0];
        if (KeyDrops.Find(newest.Manifest!, tested.Manifest!, []) is { } drop)
            return $"the tested backup {tested.Id} lacks keys of backup {newest.Id}, in which {drop}";
        return !HasKeys(tested) && chosen.Exists(HasKeys) ? $"the tested backup {tested.Id} has no keys" : null;

        static bool HasKeys(StoredBackup backup) => backup.Manifest!.Files.Any(file => file.Keys > 0);
    }
}
