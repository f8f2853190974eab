using System.Collections.Immutable;
using RedisInfra.Admin.Nodes;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Slots;
using RedisInfra.Model.Servers;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>Measures the data of slots and the memory of masters. Only reads, in small steps.</summary>
public static class LoadReader
{
    /// <summary>Number of masters that are asked at once.</summary>
    private const int AtOnce = 16;

    /// <summary>Number of slots in one pipeline: it keeps a master busy for about a millisecond.</summary>
    private const int SlotsAtOnce = 1024;

    /// <summary>The load of all members that are masters and answer.</summary>
    /// <exception cref="RedisConnectionException">One of them doesn't answer any more.</exception>
    /// <exception cref="RedisErrorException">One of them refused a command.</exception>
    public static async Task<ClusterLoad> ReadAsync(
        INodes nodes, ObservedCluster observed, CancellationToken cancellationToken)
    {
        var slots = new SlotLoad[SlotRange.SlotCount];
        var memory = ImmutableDictionary.CreateBuilder<string, MemoryUse>();
        var big = new List<BigKey>();
        foreach (var some in observed.Live.Where(view => view.Self.IsMaster).Chunk(AtOnce))
        {
            var answers = await Task.WhenAll(some.Select(
                async view => (view, Load: await ReadAsync(nodes, view, slots, cancellationToken))));
            foreach (var (view, (use, keys)) in answers)
            {
                memory[view.Member.Name] = use;
                big.AddRange(keys);
            }
        }
        return new ClusterLoad([.. slots], memory.ToImmutable(), [.. big.OrderByDescending(key => key.Bytes)]);
    }

    private static async Task<(MemoryUse Use, IReadOnlyList<BigKey> Big)> ReadAsync(
        INodes nodes, NodeView.Live view, SlotLoad[] slots, CancellationToken cancellationToken)
    {
        var replies = await nodes.ExecuteAsync(view.Member, [RespCommand.Of("INFO")], cancellationToken);
        var info = InfoText.Parse(replies[0].Text);
        var use = new MemoryUse(info.CommittedMemory, info.Number("maxmemory"), info.Text("maxmemory_policy"));
        if (view.KeyCount == 0 || view.Self.Slots.IsEmpty)
            return (use, []);
        var bytesPerKey = (double)DataBytes(info) / view.KeyCount;
        foreach (var some in view.Self.Slots.Chunk(SlotsAtOnce))
        {
            var counts = await nodes.ExecuteAsync(
                view.Member, [.. some.Select(SlotCommands.CountKeys)], cancellationToken);
            for (var i = 0; i < some.Length; i++)
            {
                var keys = counts[i].Integer;
                slots[some[i]] = new SlotLoad(keys, (long)(keys * bytesPerKey));
            }
        }
        var outsized = await OutsizedKeys.FindAsync(nodes, view.Member, info, view.KeyCount, cancellationToken);
        var sampled = await BigKeySample.ReadAsync(nodes, view, slots, cancellationToken);
        return (use, [.. outsized.Select(key => BigKeySample.Of(view.Member, key.Name, key.Bytes)).Concat(sampled)
            .DistinctBy(key => (key.Slot, key.Name))]);
    }

    /// <summary>
    /// The memory of keys: all used memory except that of an empty server. (used_memory_dataset excludes the hash
    /// tables of keys, which move as well.)
    /// </summary>
    private static long DataBytes(InfoText info)
    {
        var used = info.Number("used_memory") - info.Number("used_memory_startup")
            - info.Number("mem_clients_normal") - info.Number("mem_clients_slaves")
            - info.Number("mem_replication_backlog") - info.Number("mem_cluster_links")
            - info.Number("mem_aof_buffer");
        return Math.Max(0, used);
    }
}
