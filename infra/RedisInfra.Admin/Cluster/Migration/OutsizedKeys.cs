using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Finds the keys of a server that are too big for its memory to move them. A sample would miss such a key, and
/// measuring all keys takes long. So all are only measured if a sample doesn't explain the memory that is in use.
/// </summary>
internal static class OutsizedKeys
{
    private const int Sample = 256;

    /// <summary>What MEMORY USAGE counts for each key, but used_memory_dataset doesn't.</summary>
    private const int EntryBytes = 24;

    /// <param name="nodes">The connections.</param>
    /// <param name="member">The server.</param>
    /// <param name="info">Its answer to INFO.</param>
    /// <param name="keys">The number of its keys.</param>
    /// <param name="cancellationToken">Cancels the search.</param>
    public static async Task<IReadOnlyList<(ReadOnlyMemory<byte> Name, long Bytes)>> FindAsync(
        INodes nodes, Member member, InfoText info, long keys, CancellationToken cancellationToken)
    {
        var (limit, data) = (MemoryBudget.LargestKey(info.Number("maxmemory")), info.Number("used_memory_dataset"));
        if (data <= limit / 2)
            return [];
        var some = await nodes.SendAsync(
            member, [.. Enumerable.Repeat(RespCommand.Create("RANDOMKEY"), Sample)], default, cancellationToken);
        var sample = await MeasureAsync(some.Where(reply => reply is { IsNull: false, IsError: false }));
        // Without the largest, which would stand for far more keys than there are of its size.
        var usual = sample.Select(key => key.Bytes - EntryBytes).Where(bytes => bytes < BigKeySample.BigBytes)
            .Order().SkipLast(Sample / 100).DefaultIfEmpty().Average();
        if (data - (usual * keys) <= limit / 2)
            return [];

        var (found, cursor) = (new List<(ReadOnlyMemory<byte> Name, long Bytes)>(), "0");
        do
        {
            var replies = await nodes.ExecuteAsync(
                member, [RespCommand.Create("SCAN", cursor, "COUNT", "1000")], cancellationToken);
            cursor = replies[0].Items[0].Text;
            found.AddRange((await MeasureAsync(replies[0].Items[1].Items)).Where(key => key.Bytes > limit));
        }
        while (cursor != "0");
        return found;

        async Task<IEnumerable<(ReadOnlyMemory<byte> Name, long Bytes)>> MeasureAsync(IEnumerable<RespValue> listed)
        {
            var names = listed.Select(name => name.Bytes).ToList();
            return names.Count == 0 ? [] : names.Zip(
                await nodes.SendAsync(member, [.. names.Select(SlotCommands.MemoryUsage)], default, cancellationToken),
                (name, size) => (name, size.Integer));
        }
    }
}
