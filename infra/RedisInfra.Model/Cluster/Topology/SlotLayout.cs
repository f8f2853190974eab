using System.Collections.Immutable;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Topology;

/// <summary>The distribution of slots over the shards of a new cluster.</summary>
public static class SlotLayout
{
    /// <summary>One contiguous range for each shard, in order; their sizes differ by one slot at most.</summary>
    /// <param name="shardCount">1 to 16384.</param>
    public static ImmutableArray<SlotRange> Even(int shardCount)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(shardCount, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(shardCount, SlotRange.SlotCount);
        var ranges = ImmutableArray.CreateBuilder<SlotRange>(shardCount);
        for (var shard = 0; shard < shardCount; shard++)
        {
            var first = (int)((long)SlotRange.SlotCount * shard / shardCount);
            var last = (int)((long)SlotRange.SlotCount * (shard + 1) / shardCount) - 1;
            ranges.Add(new SlotRange(first, last));
        }
        return ranges.MoveToImmutable();
    }
}
