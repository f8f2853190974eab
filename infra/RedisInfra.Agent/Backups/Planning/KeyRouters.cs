using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Redis.Ring;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>Creates the functions that say which file of a backup has a key, and which master gets the key.</summary>
public static class KeyRouters
{
    /// <summary>
    /// Creates a router that returns 0 for the keys that clients could read at this file's shard. Other keys in the
    /// file are left over from a migration, and may be older than the same key in another file.
    /// </summary>
    /// <param name="file">The file.</param>
    /// <param name="ring">As <see cref="BackupManifest.Ring"/>.</param>
    public static KeyRouter Create(BackupFile file, string? ring)
    {
        if (file.Slots is { } slots)
            return KeySlot.CreateRouter([slots]);
        if (Read(ring) is { } pool)
            return KeyRing.CreateRouter(pool, [file.Shard]);

        return _ => 0;
    }

    /// <summary>
    /// Creates a router that returns the index of a key's master among the masters that a restore fills. For the keys
    /// of all other masters, it returns the next index.
    /// </summary>
    /// <param name="masters">All masters.</param>
    /// <param name="filled">The masters in the <see cref="RestoreScope"/>.</param>
    /// <param name="declared">As <see cref="RestoreRequest.Ring"/>.</param>
    public static KeyRouter Create(IReadOnlyList<ServerReading> masters, List<ServerReading> filled, string? declared)
    {
        var route = Create(masters, declared);
        int[] owners = [.. masters.Select(master => filled.Contains(master) ? filled.IndexOf(master) : filled.Count)];
        return key => owners[route(key)];
    }

    /// <summary>Gives the index of the master at which clients look for a key.</summary>
    /// <param name="masters">All masters.</param>
    /// <param name="declared">As <see cref="RestoreRequest.Ring"/>. The ring that the masters have stored wins.</param>
    public static KeyRouter Create(IReadOnlyList<ServerReading> masters, string? declared)
    {
        if (masters[0].Node is not null)
            return KeySlot.CreateRouter([.. masters.Select(master => master.Node!.Slots.ToString())]);

        var ring = ConsistentSnapshotPlanner.RingOf(masters) ?? Read(declared);
        if (ring is not null)
            return KeyRing.CreateRouter(ring, [.. masters.Select(master => master.Server.Shard)]);

        return key => KeySlot.Compute(key) % masters.Count;
    }

    /// <summary>False if it is certain that no key of a file belongs to a master.</summary>
    /// <param name="file">The file.</param>
    /// <param name="ring">As <see cref="BackupManifest.Ring"/>.</param>
    /// <param name="master">The master.</param>
    /// <param name="masters">All masters.</param>
    public static bool MayRoute(
        BackupFile file, string? ring, ServerReading master, IReadOnlyList<ServerReading> masters)
    {
        if (file.Slots is { } slots && master.Node is { } node)
            return node.Slots.Overlaps(SlotSet.Parse(slots));

        var isSameRing = ConsistentSnapshotPlanner.RingOf(masters) is { } current
            && RingFenceText.Lines(current) == ring;
        return !isSameRing || file.Shard == master.Server.Shard;
    }

    private static RingPool? Read(string? ring)
    {
        if (ring is null)
            return null;

        return RingFenceText.ReadLines("", ring.Split('\n')) ?? throw new FormatException("the ring can't be read");
    }
}
