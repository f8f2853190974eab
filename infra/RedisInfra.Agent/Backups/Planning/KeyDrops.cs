using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>
/// Finds drops between two backups. In a drop, over half of the keys without a TTL in one database of one shard have
/// disappeared. There is no minimum number of keys, because one hash can be all of an application's data.
/// </summary>
/// <remarks>
/// The counts prove a drop exactly, but new keys hide it, and so can the keys of other shards after a move. A sample of
/// names is immune to both, but is only an estimate. Either one is enough.
/// </remarks>
public static class KeyDrops
{
    /// <summary>
    /// A sample must exceed one half by this many standard deviations, so that chance alone rarely reports a drop.
    /// </summary>
    private const int Deviations = 3;

    /// <summary>What has disappeared, for <see cref="BackupHold.Drop"/>; null if there was no drop.</summary>
    /// <param name="before">The manifest of the earlier backup.</param>
    /// <param name="after">The manifest of the new backup.</param>
    /// <param name="lookups">What has become of the samples of the earlier backup, as far as that is known.</param>
    public static string? Find(BackupManifest before, BackupManifest after, IReadOnlyList<SampleLookup> lookups)
    {
        List<string> drops = [];
        foreach (var file in before.Files)
        {
            var destinations = FindDestinations(file, before, after);
            foreach (var (database, count) in file.PersistentKeys)
            {
                var place = database == 0 ? file.Shard : $"database {database} of {file.Shard}";
                var had = $"{place} had {Amounts.Count(count, "key")} without a TTL";
                var mostLeft = destinations.Sum(later => later.PersistentKeys.GetValueOrDefault(database));
                var lookup = lookups.FirstOrDefault(found => found.Shard == file.Shard && found.Database == database);
                if (AreMostGone(count, mostLeft))
                    drops.Add($"{had}, of which {DescribeRest(mostLeft)} left");
                else if (lookup is not null && ShowsDrop(lookup, count))
                    drops.Add($"{had}, of which about {100 * lookup.Gone / lookup.Size} % are gone");
            }
        }

        return drops is [] ? null : Amounts.Clauses(drops);
    }

    /// <summary>Whether over half of the keys are gone.</summary>
    internal static bool AreMostGone(long before, long after) => 2 * after < before;

    private static string DescribeRest(long keys) => keys switch
    {
        0 => "none is",
        1 => "at most 1 is",
        _ => $"at most {Amounts.Count(keys)} are",
    };

    /// <summary>The files of the new backup that may have keys of an earlier file.</summary>
    private static List<BackupFile> FindDestinations(BackupFile file, BackupManifest before, BackupManifest after)
    {
        if (file.Slots is { } text && after.Files.All(later => later.Slots is not null))
        {
            var slots = SlotSet.Parse(text);
            return [.. after.Files.Where(later => SlotSet.Parse(later.Slots!).Overlaps(slots))];
        }

        var hasSameShards = BackupFile.AreOfShards(after.Files, before.Files.Select(old => old.Shard));
        var haveKeysStayed = before.Topology == after.Topology && before.Ring == after.Ring && hasSameShards;
        return [.. after.Files.Where(later => !haveKeysStayed || later.Shard == file.Shard)];
    }

    private static bool ShowsDrop(SampleLookup lookup, long count)
    {
        // If exactly half of the keys are gone, this excess has the mean 0, and the size of the sample as its variance.
        var excess = (2L * lookup.Gone) - lookup.Size;
        var hasAllKeys = lookup.Size >= count;
        return excess > 0 && (hasAllKeys || excess * excess > Deviations * Deviations * lookup.Size);
    }
}
