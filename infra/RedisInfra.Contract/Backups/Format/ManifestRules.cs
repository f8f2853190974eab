using RedisInfra.Contract.Twemproxy;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Contract.Backups.Format;

/// <summary>
/// What all other code may assume about a manifest. It comes from the backup storage, so it may contain anything.
/// </summary>
public static class ManifestRules
{
    /// <summary>More keys or bytes than any deployment has, and few enough that no estimate overflows.</summary>
    private const long MaxTotal = 1L << 50;

    private const int MaxNameLength = 1000;

    /// <summary>Why the manifest can't be used, as a clause that follows its name; null if it can be used.</summary>
    public static string? FindFlaw(BackupManifest manifest)
    {
        var files = manifest.Files;
        if (files.Count == 0)
            return "doesn't describe its files";
        if (!files.All(file => IsFileName(file.Name)) || files.DistinctBy(file => file.Name).Count() < files.Count)
            return "names a file twice, or outside of its folder";
        if (manifest.Holds.Any(hold => StoredBackup.TimeOf(hold.Id) is null))
            return "has a hold that names no backup";
        if (!NamesIn(manifest).All(IsPrintable))
            return "has an invalid name";
        if (manifest.Sequence > MaxTotal || !HasPossibleNumbers(files))
            return "has a number that is negative or too large";

        // A restore leaves out the keys that a file's shard didn't serve, so wrong slots or a wrong ring lose keys.
        if (files.Any(file => file.Slots is not null) && !HasEachSlotOnce(files))
            return "doesn't give each slot to exactly one file";
        if (manifest.Ring is { } ring && !HasFileForEachShard(ring, files))
            return "has a ring that is invalid, or doesn't match its files";
        return null;
    }

    /// <summary>Whether a name stays within its folder, and isn't hidden there.</summary>
    public static bool IsFileName(string name) =>
        name is [not '.', ..] && !name.Contains('\\', StringComparison.Ordinal) && name == Path.GetFileName(name);

    private static IEnumerable<string> NamesIn(BackupManifest manifest) =>
    [
        manifest.Deployment, manifest.Image, manifest.ClusterIdentity, manifest.KeyFingerprint ?? "",
        .. manifest.Holds.SelectMany(hold => new[] { hold.Origin, hold.Drop }),
        .. manifest.Files.SelectMany(file => file.Modules.Concat([file.Name, file.Shard, file.Server])),
    ];

    private static bool IsPrintable(string name) => name.Length <= MaxNameLength && !name.Any(char.IsControl);

    private static bool HasPossibleNumbers(IReadOnlyList<BackupFile> files)
    {
        var numbers = files.SelectMany(NumbersIn);
        return numbers.All(number => number >= 0) && numbers.Sum(number => (double)number) <= MaxTotal;

        static IEnumerable<long> NumbersIn(BackupFile file) =>
        [
            file.Bytes, file.Keys, file.UsedMemory, file.DataMemory, file.ExpiringHashes, .. file.Databases,
            .. file.PersistentKeys.Keys, .. file.PersistentKeys.Values,
        ];
    }

    private static bool HasEachSlotOnce(IReadOnlyList<BackupFile> files)
    {
        try
        {
            var sets = files.Select(file => SlotSet.Parse(file.Slots ?? "")).ToList();
            var covered = sets.Aggregate(SlotSet.Empty, (union, slots) => union.Union(slots));
            return covered.Count == SlotRange.SlotCount && sets.Sum(slots => slots.Count) == SlotRange.SlotCount;
        }
        catch (FormatException)
        {
            return false;
        }
    }

    private static bool HasFileForEachShard(string ring, IReadOnlyList<BackupFile> files)
    {
        var filesOfShard = files.ToLookup(file => file.Shard);
        return RingFenceText.ReadLines("", ring.Split('\n')) is { } pool
            && pool.Servers.All(server => filesOfShard[server.Name].Count() == 1);
    }
}
