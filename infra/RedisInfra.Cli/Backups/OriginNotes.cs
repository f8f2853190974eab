using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Backups;

/// <summary>The lines under the list of backups that say which keys they need, and which are foreign.</summary>
internal static class OriginNotes
{
    public static IEnumerable<string> For(IReadOnlyList<BackupRow> rows)
    {
        var encrypted = rows.Where(
            row => row is { ForeignBecause: null, SignatureFault: null, KeyFingerprint: not null });
        foreach (var same in encrypted.GroupBy(row => row.KeyFingerprint!))
            yield return $"{Amounts.Count(same.Count(), "backup")} taken with {BackupKey.Describe(same.Key)}.";

        // All ids are listed, because they are needed to restore or to delete these backups.
        foreach (var same in rows.Where(row => row.ForeignBecause is not null).GroupBy(row => row.ForeignBecause))
        {
            yield return $"{Amounts.Count(same.Count(), "backup")} {same.Key}, which retention never deletes "
                + Docs.Link("(see docs/runbooks/backups.md#foreign-backups):");
            foreach (var row in same)
                yield return $"  {row.Id}";
        }
    }
}
