using System.Globalization;
using RedisInfra.Contract.Backups.Format;

namespace RedisInfra.Contract.Backups;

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
    /// <summary>The backups that these rules keep. The agent's <c>BackupHistory</c> keeps some more.</summary>
    public IEnumerable<StoredBackup> Choose(IReadOnlyList<StoredBackup> newestFirst)
    {
        return newestFirst.Take(Last)
            .Concat(NewestOf(Daily, time => (time.Year, time.DayOfYear)))
            .Concat(NewestOf(Weekly, time => (ISOWeek.GetYear(time), ISOWeek.GetWeekOfYear(time))))
            .Concat(NewestOf(Monthly, time => (time.Year, time.Month)));

        IEnumerable<StoredBackup> NewestOf(int periods, Func<DateTime, (int, int)> period) =>
            newestFirst.DistinctBy(backup => period(backup.Manifest!.Time.UtcDateTime)).Take(periods);
    }
}
