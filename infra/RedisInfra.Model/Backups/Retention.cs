using System.Globalization;

namespace RedisInfra.Model.Backups;

/// <summary>
/// Which backups are kept. One rule is enough to keep a backup. Only days, weeks and months that have a backup count,
/// so none expires because no new ones are taken. They are those of UTC, and weeks begin on Monday.
/// </summary>
/// <param name="Last">So many of the newest.</param>
/// <param name="Daily">The newest of each of so many days.</param>
/// <param name="Weekly">The newest of each of so many weeks.</param>
/// <param name="Monthly">The newest of each of so many months.</param>
public sealed record Retention(int Last, int Daily = 0, int Weekly = 0, int Monthly = 0)
{
    /// <summary>Until then, a folder without a manifest may belong to a Job that still runs.</summary>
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
