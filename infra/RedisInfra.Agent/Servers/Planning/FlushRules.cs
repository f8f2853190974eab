using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>Decides which flushes are worth their AOF, and for how long the volume can afford that AOF.</summary>
internal static class FlushRules
{
    /// <summary>The part of a volume that stays free for the writes between two looks, and before any alarm.</summary>
    private const double ReserveShare = 0.15;

    private const long MaxReserve = 2L << 30;

    /// <summary>The longest SELECT that may come before a command in an AOF.</summary>
    private const int SelectBytes = 32;

    private static readonly string[] s_fieldExpiries =
        ["hexpire", "hpexpire", "hexpireat", "hpexpireat", "hsetex", "hgetex"];

    /// <summary>Compares two answers to INFO. A restart or CONFIG RESETSTAT resets the counters.</summary>
    public static bool HasCountedFlush(InfoText before, InfoText now)
    {
        var isSameCount = now.Text("run_id") == before.Text("run_id") && Count(now) >= Count(before);
        return Count(now) > (isSameCount ? Count(before) : 0);

        static long Count(InfoText info) => info.SuccessfulCalls("flushall") + info.SuccessfulCalls("flushdb");
    }

    /// <summary>
    /// Whether the server has passed as many objects to its background thread as a flush would. Redis 7.4 and later
    /// count a flush only when that thread has freed all keys, and never if the client has disconnected by then.
    /// </summary>
    public static bool MayFlushInBackground(InfoText before, InfoText now)
    {
        var smallestDatabase = before.Databases.Select(before.KeyCountOf).DefaultIfEmpty().Min();
        return Passed(now) - Passed(before) > smallestDatabase / 2;

        static long Passed(InfoText info) => info.Number("lazyfree_pending_objects") + info.Number("lazyfreed_objects");
    }

    /// <summary>Whether the next part of the AOF will continue the current ones, unlike after a full sync.</summary>
    public static bool HasContinuousAof(InfoText info) =>
        info.Number("aof_enabled") == 1 && !info.IsLoading && info.Text("master_link_status") != "down";

    /// <summary>Whether a flush is known to have deleted nothing. It must not hide a real loss.</summary>
    /// <param name="before">The server's INFO when its AOF had <paramref name="knownBytes"/>.</param>
    public static bool WasEmpty(AofFlush flush, InfoText before, long knownBytes)
    {
        var keys = flush.Database is { } database ? before.KeyCountOf(database) : before.KeyCount;
        return keys == 0 && flush.Start <= knownBytes + SelectBytes;
    }

    /// <summary>Describes flushes that have come at once, as from a loop over the databases.</summary>
    /// <param name="flushes">The flushes in the order of the AOF; empty if they weren't found there.</param>
    /// <param name="before">The server's last INFO before them.</param>
    /// <param name="slots">The slots of the server's shard; null outside of a Redis Cluster.</param>
    public static NotedFlush Describe(
        IReadOnlyList<AofFlush> flushes, InfoText before, string? slots, DateTimeOffset time)
    {
        var databases = flushes.Select(flush => flush.Database).Distinct().Order().ToList();
        var data = new BackupFile("", flushes is [var first, ..] ? first.Start : 0, "", before.KeyCount)
        {
            IsKeyCountEstimated = true,
            Slots = slots,
            Server = ServerVersion.FullTextOf(before),
            UsedMemory = before.Number("used_memory"),
            DataMemory = before.DataMemory,
            MaxMemory = before.Number("maxmemory"),
        };
        var hasFieldExpiry = before.ExpiringHashCount > 0 || s_fieldExpiries.Any(name => before.Calls(name) > 0);
        return new(time, databases.Contains(null) ? [] : [.. databases.OfType<int>()], data)
        {
            RepeatedAt = flushes.Count > 1 ? time : null,
            MayReplayWrongly = hasFieldExpiry && before.Text("valkey_version") == "",
        };
    }

    /// <summary>Whether a volume has room for the next rewrite, which is smaller than the used memory.</summary>
    public static bool HasRoom(DiskUse disk, InfoText info) =>
        disk.FreeBytes >= info.Number("used_memory") + Math.Min(disk.TotalBytes * ReserveShare, MaxReserve);
}
