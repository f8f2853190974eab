using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Top;

/// <summary>Decides whether a server can afford a HOTKEYS session, which counts against its maxmemory. Pure.</summary>
public static class HotKeyRoom
{
    /// <summary>A session for 64 keys takes 1.2 MiB on Redis 8.8. The rest is a margin for writes meanwhile.</summary>
    private const long NeededBytes = 2 << 20;

    /// <summary>Whether the session fits, or displaces less than 1 % of a cache that may evict any key.</summary>
    public static bool IsEnough(InfoText info)
    {
        var limit = info.Number("maxmemory");
        var fits = limit == 0 || info.CountedMemory + NeededBytes <= limit;
        var isLargeCache = EvictionPolicy.EvictsAnyKey(info.Text("maxmemory_policy")) && limit >= 100 * NeededBytes;
        return fits || isLargeCache;
    }
}
