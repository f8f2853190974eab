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
    /// The folders to delete after a backup. The newest one that has passed a test is never among them, nor one of
    /// another deployment, nor one that can't be read. One whose test has failed or can't be read displaces no
    /// other.
    /// </summary>
    /// <param name="stored">All folders.</param>
    /// <param name="taken">The backup that was just taken. It stays, even if others seem newer.</param>
    public IReadOnlyList<string> Expired(IReadOnlyList<StoredBackup> stored, StoredBackup taken)
    {
        var own = stored.Where(backup => backup.Manifest?.Deployment == taken.Manifest!.Deployment)
            .OrderByDescending(backup => backup.Manifest!.Time).ToList();
        var undoubted = own.Where(backup => !backup.IsUnreadable && backup.Test?.HasPassed != false).ToList();
        var kept = Kept(own).Concat(Kept(undoubted))
            .Concat(own.Where(backup => backup.Test?.HasPassed == true).Take(1)).Append(taken);
        var abandoned = stored.Where(backup =>
            backup.Manifest is null && taken.Manifest!.Time - StoredBackup.TimeOf(backup.Id) > LongestRun);
        return
        [
            .. own.Concat(abandoned).Where(backup => !backup.IsUnreadable).Select(backup => backup.Id)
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
