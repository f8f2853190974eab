using RedisInfra.Redis.Info;

namespace RedisInfra.Contract.Storage;

/// <summary>What the data of a Redis server needs of the next server that loads it.</summary>
/// <param name="Version">The server that has written it: "8.6.3" or "valkey 9.1.2".</param>
/// <param name="Keys">The number of keys.</param>
/// <param name="Bytes">The memory in use, without buffers.</param>
/// <param name="MaxMemory">The maxmemory of that server in bytes; 0 for no limit.</param>
/// <param name="LastDatabase">The highest number of a database with keys.</param>
public sealed record DataNeeds(string Version, long Keys, long Bytes, long MaxMemory, int LastDatabase)
{
    private const int TolerancePercent = 2;

    /// <summary>Reads the sections server, memory and keyspace of INFO.</summary>
    public static DataNeeds From(InfoText info) => new(
        ServerVersion.TextOf(info), info.KeyCount, info.DataMemory + info.Number("used_memory_startup"),
        info.Number("maxmemory"), info.Databases.DefaultIfEmpty().Max());

    /// <summary>Whether the difference to the recorded needs is worth a write to the volume.</summary>
    public bool DiffersFrom(DataNeeds? recorded)
    {
        if (recorded is null)
            return true;
        var hasOtherSize = Math.Abs(Bytes - recorded.Bytes) * 100 > recorded.Bytes * TolerancePercent;
        var hasOtherEmptiness = (Keys == 0) != (recorded.Keys == 0);
        return hasOtherSize || hasOtherEmptiness || recorded with { Keys = Keys, Bytes = Bytes } != this;
    }
}
