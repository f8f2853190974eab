using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>
/// The names of some random keys without a TTL, which the next backup looks up. Names are data, so they are stored and
/// encrypted like the snapshots, and aren't in the manifest.
/// </summary>
/// <param name="Shard">The shard that had the keys.</param>
/// <param name="Database">Their database.</param>
/// <param name="Names">Their names.</param>
public sealed record KeySample(string Shard, int Database, IReadOnlyList<byte[]> Names)
{
    /// <summary>The file with all samples of a backup. A backup without samples has no such file.</summary>
    public const string FileName = "sample.json";

    /// <summary>A larger file isn't read, because the agent's memory is limited.</summary>
    public const int MaxFileBytes = 16 << 20;

    /// <summary>The most names in a sample.</summary>
    public const int Size = 256;

    /// <summary>Longer names are left out, so that the file stays small.</summary>
    public const int MaxNameBytes = 512;

    /// <summary>
    /// Random picks rarely find a key without a TTL among more keys than this. RANDOMKEY also keeps the server busy
    /// until it finds a key that hasn't expired, which this limit bounds.
    /// </summary>
    private const int MaxKeysPerPersistentKey = 100;

    /// <summary>The databases of a master from which a sample is taken.</summary>
    public static IEnumerable<int> DatabasesOf(ServerReading master)
    {
        // Such a server replaces keys without a TTL all the time, and that is no drop.
        if (EvictionPolicy.EvictsAnyKey(master.Info.Text("maxmemory_policy")))
            return [];

        return master.Info.PersistentKeys
            .Where(entry => master.Info.KeyCountOf(entry.Key) <= MaxKeysPerPersistentKey * entry.Value)
            .Select(entry => entry.Key);
    }
}

/// <summary>What has become of the keys in a <see cref="KeySample"/>.</summary>
/// <param name="Shard">The shard that had the keys.</param>
/// <param name="Database">Their database.</param>
/// <param name="Size">The number of names in the sample.</param>
/// <param name="Gone">How many of these keys exist on no shard, or have a TTL now.</param>
public sealed record SampleLookup(string Shard, int Database, int Size, int Gone);
