using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Backups;

/// <summary>
/// What retention has left in the backup storage after a backup. The new backup is good, so its Job succeeds anyway,
/// and <c>status</c> reads this report instead.
/// </summary>
/// <param name="Undeleted">The number of backups that no rule keeps, but that couldn't be deleted.</param>
/// <param name="Unreadable">The number of backups that retention can't judge.</param>
/// <param name="Reason">The first failure, or else why the newest unreadable backup is unreadable.</param>
public sealed record RetentionReport(int Undeleted, int Unreadable, string Reason)
{
    /// <summary>Each backup adds about one, so this many mean that the failure lasts, and the storage fills.</summary>
    public const int LastingFailures = 3;

    /// <summary>The whole termination message of a container has at most 4 KiB.</summary>
    private const int MaxReasonLength = 300;

    /// <summary>The report; null if retention has left nothing.</summary>
    /// <param name="stored">All folders.</param>
    /// <param name="undeleted">The number of expired backups that are still there.</param>
    /// <param name="failure">Why the first of them is still there; null if all were deleted.</param>
    public static RetentionReport? Create(IReadOnlyList<StoredBackup> stored, int undeleted, string? failure)
    {
        // Backups with another key, or from before the key, are left on purpose.
        var unreadable = stored.Where(backup => backup.IsUnreadable && !backup.NeedsOtherKey)
            .Where(backup => backup.SignatureFault == SignatureFault.None).ToList();
        var newest = unreadable.MaxBy(backup => backup.Id, StringComparer.Ordinal);
        if (failure is null && newest is null)
            return null;

        var reason = failure ?? $"In {newest!.Id}, {newest.UnreadableReason}";
        return new(undeleted, unreadable.Count, reason[..Math.Min(reason.Length, MaxReasonLength)].TrimEnd('.'));
    }

    /// <summary>A warning, or an error if the failure lasts.</summary>
    public Diagnostic ToDiagnostic(string where)
    {
        if (Undeleted == 0 && Unreadable > 0)
        {
            return SharedErrors.BackupsUnreadable.At(
                where, $"{Amounts.Count(Unreadable, "backup")} can't be read, and so can't be deleted by retention.",
                cause: $"{Reason}.");
        }

        var finding = SharedErrors.RetentionFailing.At(
            where, $"Retention couldn't delete {Amounts.Count(Undeleted, "expired backup")}.", cause: $"{Reason}.");
        return finding with { Severity = Undeleted >= LastingFailures ? Severity.Error : Severity.Warning };
    }
}
