using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>Decides which flushes are worth their AOF, and for how long the volume can afford that AOF. Pure.</summary>
internal static class FlushRetention
{
    /// <summary>The part of a volume that stays free for the writes between two looks, and before any alarm.</summary>
    private const double ReserveShare = 0.15;

    private const long MaxReserve = 2L << 30;

    /// <summary>
    /// Adds a flush. Each database keeps its first flush, its latest flush, and the flush that has deleted the most
    /// keys. So an application that flushes all the time takes a bounded room, and doesn't hide an accident.
    /// </summary>
    /// <param name="flushes">The flushes so far, the oldest first.</param>
    public static List<NotedFlush> Add(IReadOnlyList<NotedFlush> flushes, NotedFlush added)
    {
        List<NotedFlush> all = [.. flushes, added];
        var displaced = all.FindAll(flush => flush.Keys.Count > 0 && !flush.Keys.Keys.Any(
            database => WorthKeeping(all, database, flush.IsKept()).Contains(flush)));
        var givenUp = displaced.Sum(flush => flush.Displaced) + displaced.Count(flush => flush.IsKept());
        return [.. flushes.Except(displaced), added with { Displaced = givenUp }];
    }

    /// <summary>Whether no earlier flush has emptied one of its databases.</summary>
    public static bool IsFirst(IReadOnlyList<NotedFlush> flushes, NotedFlush flush) => flush.Keys.Keys.Any(
        database => !flushes.Any(other => other.Time < flush.Time && other.Keys.ContainsKey(database)));

    /// <summary>The flush whose AOF goes when the volume needs room: later flushes first, then small ones.</summary>
    /// <param name="takesRoom">Whether the server's own AOF no longer has the parts of a flush.</param>
    public static NotedFlush? LeastValuable(IReadOnlyList<NotedFlush> flushes, Func<NotedFlush, bool> takesRoom)
    {
        var withFiles = flushes.Where(flush => flush.Parts.Count > 0).ToList();
        return withFiles.Where(takesRoom)
            .OrderBy(flush => IsFirst(withFiles, flush)).ThenBy(flush => flush.Keys.Values.Sum()).FirstOrDefault();
    }

    /// <summary>Whether a volume has room for the next rewrite, which is smaller than the used memory.</summary>
    public static bool HasRoom(DiskUse disk, InfoText info) =>
        disk.FreeBytes >= info.Number("used_memory") + Math.Min(disk.TotalBytes * ReserveShare, MaxReserve);

    /// <summary>A flush without its AOF is only a note, and mustn't take the place of a copy.</summary>
    private static NotedFlush[] WorthKeeping(List<NotedFlush> all, int database, bool isKept)
    {
        var rivals = all.FindAll(flush => flush.IsKept() == isKept && flush.Keys.ContainsKey(database));
        return [rivals[0], rivals[^1], rivals.MaxBy(flush => flush.Keys[database])!];
    }
}
