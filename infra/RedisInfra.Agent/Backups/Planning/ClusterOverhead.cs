using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>
/// The memory that keys take in a Redis Cluster in addition to their memory in a single server. The amounts were
/// measured with Redis 7.0, 7.4, 8.0, 8.6 and 8.8, and with Valkey 9.1.
/// </summary>
internal static class ClusterOverhead
{
    /// <summary>Older servers link the keys of each slot in a list.</summary>
    private const int BytesPerLinkedKey = 16;

    /// <summary>Newer servers have a hash table for each slot that has keys.</summary>
    private const int BytesPerSlot = 150;

    /// <summary>Redis 8.0 to 8.6 also keep a histogram of the sizes of keys for each such slot.</summary>
    private const int BytesPerSlotWithHistogram = 2500;

    /// <summary>The bytes for keys that are spread evenly over the slots.</summary>
    public static long Estimate(ServerVersion server, int slots, long keys)
    {
        if (!server.IsAtLeast(7, 4))
            return keys * BytesPerLinkedKey;

        var hasHistograms = server is { IsValkey: false, Major: 8, Minor: < 8 };
        var slotsWithKeys = slots * (1 - Math.Exp(-(double)keys / Math.Max(1, slots)));
        return (long)(slotsWithKeys * (hasHistograms ? BytesPerSlotWithHistogram : BytesPerSlot));
    }
}
