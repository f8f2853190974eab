using System.Globalization;

namespace RedisInfra.Model.Backups;

/// <summary>
/// Says which backups are kept. A backup is kept if any rule applies. Only days, weeks and months that have a backup
/// are counted, so old backups don't expire while no new backups are taken. The periods are in UTC, and weeks begin on
/// Monday.
/// </summary>
/// <param name="Last">The number of newest backups to keep.</param>
/// <param name="Daily">The number of days whose newest backup is kept.</param>
/// <param name="Weekly">The number of weeks whose newest backup is kept.</param>
/// <param name="Monthly">The number of months whose newest backup is kept.</param>
public sealed record Retention(int Last, int Daily = 0, int Weekly = 0, int Monthly = 0)
{
    /// <summary>Up to this age, a folder without a manifest may belong to a Job that is still running.</summary>
    public static TimeSpan LongestRun { get; } = TimeSpan.FromDays(1);

    /// <summary>
    /// The folders to delete after a backup. These always stay: the newest backup that has passed a test, backups of
    /// other deployments, and backups that can't be read. A backup whose test has failed or can't be read displaces no
    /// other backup.
    /// </summary>
    /// <param name="stored">All folders.</param>
    /// <param name="taken">The backup that was just taken. It stays, even if others seem newer.</param>
    public IReadOnlyList<string> Expired(IReadOnlyList<StoredBackup> stored, StoredBackup taken)
    {
        var ofDeployment = stored.Where(backup => backup.Manifest?.Deployment == taken.Manifest!.Deployment)
            .OrderByDescending(backup => backup.Manifest!.Time).ToList();
        var trusted = ofDeployment.Where(backup => !backup.IsUnreadable && backup.Test?.HasPassed != false).ToList();
        var newestTested = ofDeployment.Where(backup => backup.Test?.HasPassed == true).Take(1);
        var kept = Kept(ofDeployment).Concat(Kept(trusted)).Concat(newestTested).Append(taken);
        var abandoned = stored.Where(backup =>
            backup.Manifest is null && taken.Manifest!.Time - StoredBackup.TimeOf(backup.Id) > LongestRun);
        return
        [
            .. ofDeployment.Concat(abandoned).Where(backup => !backup.IsUnreadable).Select(backup => backup.Id)
                .Except(kept.Select(backup => backup.Id)).Order(StringComparer.Ordinal),
        ];
    }

    private IEnumerable<StoredBackup> Kept(List<StoredBackup> newestFirst)
    {
        return newestFirst.Take(Last)
            .Concat(NewestOf(Daily, time => (time.Year, time.DayOfYear)))
            .Concat(NewestOf(Weekly, time => (ISOWeek.GetYear(time), ISOWeek.GetWeekOfYear(time))))
            .Concat(NewestOf(Monthly, time => (time.Year, time.Month)));

        IEnumerable<StoredBackup> NewestOf(int periods, Func<DateTime, (int, int)> period) =>
            newestFirst.DistinctBy(backup => period(backup.Manifest!.Time.UtcDateTime)).Take(periods);
    }
}
