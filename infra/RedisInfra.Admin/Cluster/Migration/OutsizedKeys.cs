using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Finds the keys that are too big to be moved within the server's memory. A sample would miss such a key, and
/// measuring every key takes long. So every key is only measured if a sample doesn't explain the memory in use.
/// </summary>
internal static class OutsizedKeys
{
    private const int SampleSize = 256;

    /// <summary>What MEMORY USAGE counts for each key, but used_memory_dataset doesn't.</summary>
    private const int EntryBytes = 24;

    /// <param name="info">The member's reply to INFO.</param>
    /// <param name="keys">The number of the member's keys.</param>
    public static async Task<IReadOnlyList<(ReadOnlyMemory<byte> Name, long Bytes)>> FindAsync(
        INodes nodes, Member member, InfoText info, long keys, CancellationToken cancellationToken)
    {
        var limit = MemoryBudget.LargestKey(info.Number("maxmemory"));
        var data = info.Number("used_memory_dataset");
        if (data <= limit / 2)
            return [];
        var randomKeys = await nodes.SendAsync(
            member, [.. Enumerable.Repeat(RespCommand.Create("RANDOMKEY"), SampleSize)], default, cancellationToken);
        var sample = await MeasureAsync(randomKeys.Where(reply => reply is { IsNull: false, IsError: false }));
        // The largest keys are left out, because they would stand for far more keys than there are of their size.
        var usualBytes = sample.Select(key => key.Bytes - EntryBytes).Where(bytes => bytes < SizeSample.BigBytes)
            .Order().SkipLast(SampleSize / 100).DefaultIfEmpty().Average();
        if (data - (usualBytes * keys) <= limit / 2)
            return [];

        var outsized = new List<(ReadOnlyMemory<byte> Name, long Bytes)>();
        var cursor = "0";
        do
        {
            var replies = await nodes.ExecuteAsync(
                member, [RespCommand.Create("SCAN", cursor, "COUNT", "1000")], cancellationToken);
            cursor = replies[0].Items[0].Text;
            outsized.AddRange((await MeasureAsync(replies[0].Items[1].Items)).Where(key => key.Bytes > limit));
        }
        while (cursor != "0");
        return outsized;

        async Task<IEnumerable<(ReadOnlyMemory<byte> Name, long Bytes)>> MeasureAsync(IEnumerable<RespValue> listed)
        {
            var names = listed.Select(name => name.Bytes).ToList();
            if (names.Count == 0)
                return [];
            var sizes = await nodes.SendAsync(
                member, [.. names.Select(name => SlotCommands.MemoryUsage(name))], default, cancellationToken);
            return names.Zip(sizes, (name, size) => (name, size.Integer));
        }
    }
}
