using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>Measures the data of slots and the memory of masters. Only reads.</summary>
internal static class LoadReader
{
    /// <summary>The load of all members that are masters and answer.</summary>
    /// <exception cref="RedisConnectionException">A master doesn't answer any more.</exception>
    /// <exception cref="RedisErrorException">A master refused a command.</exception>
    public static async Task<ClusterLoad> ReadAsync(
        INodes nodes, ObservedCluster observed, CancellationToken cancellationToken)
    {
        var slots = new SlotLoad[SlotRange.SlotCount];
        var masters = await Task.WhenAll(observed.Live.Where(view => view.Self.IsMaster)
            .Select(view => ReadAsync(nodes, view, slots, cancellationToken)));
        return new ClusterLoad(
            [.. slots], masters.ToImmutableDictionary(master => master.Name, master => master.Memory),
            [.. masters.SelectMany(master => master.Big).OrderByDescending(key => key.Bytes)]);
    }

    /// <summary>
    /// A long pipeline doesn't block a server, which reads the pipeline in parts and serves other clients in between.
    /// </summary>
    private static async Task<MasterLoad> ReadAsync(
        INodes nodes, NodeView.Live view, SlotLoad[] slots, CancellationToken cancellationToken)
    {
        int[] owned = view.KeyCount == 0 ? [] : [.. view.Self.Slots];
        var replies = await nodes.ExecuteAsync(
            view.Member, [RespCommand.Create("INFO"), .. owned.Select(SlotCommands.CountKeys)], cancellationToken);
        var info = InfoText.Parse(replies[0].Text);
        var use = new MemoryUse(info.CommittedMemory, info.Number("maxmemory"), info.Text("maxmemory_policy"));
        if (owned.Length == 0)
            return new(view.Member.Name, use, []);

        var bytesPerKey = (double)DataBytes(info) / view.KeyCount;
        for (var i = 0; i < owned.Length; i++)
            slots[owned[i]] = new SlotLoad(replies[i + 1].Integer, (long)(replies[i + 1].Integer * bytesPerKey));

        var outsized = OutsizedKeys.FindAsync(nodes, view.Member, info, view.KeyCount, cancellationToken);
        var sampled = BigKeySample.ReadAsync(nodes, view, slots, cancellationToken);
        await Task.WhenAll(outsized, sampled);
        var big = (await outsized).Select(key => BigKeySample.ToBigKey(view.Member, key.Name, key.Bytes));
        return new(view.Member.Name, use, [.. big.Concat(await sampled).DistinctBy(key => (key.Slot, key.Name))]);
    }

    /// <summary>
    /// The memory of keys: all used memory, minus buffers and what an empty server uses. (used_memory_dataset excludes
    /// the hash tables of keys, which move as well.)
    /// </summary>
    private static long DataBytes(InfoText info)
    {
        var used = info.Number("used_memory") - info.Number("used_memory_startup")
            - info.Number("mem_clients_normal") - info.Number("mem_clients_slaves")
            - info.Number("mem_replication_backlog") - info.Number("mem_cluster_links")
            - info.Number("mem_aof_buffer");
        return Math.Max(0, used);
    }

    private sealed record MasterLoad(string Name, MemoryUse Memory, BigKey[] Big);
}
