using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>Measures the data of slots and the memory of masters. Only reads.</summary>
internal static class LoadReader
{
    /// <summary>A slot gets a name for messages if it has the master's data divided by this number.</summary>
    private const int NamedSlotParts = 100;

    /// <summary>What the hash tables of keys and of expiries take for a key at most, beyond its MEMORY USAGE.</summary>
    private const int MaxTableBytesPerKey = 64;

    /// <summary>The load of all members that are masters and answer.</summary>
    /// <param name="method">The method with which slots will move; null for the best that all masters support.</param>
    /// <exception cref="RedisConnectionException">A master doesn't answer any more.</exception>
    /// <exception cref="RedisErrorException">A master refused a command.</exception>
    public static async Task<ClusterLoad> ReadAsync(
        INodes nodes, ObservedCluster observed, MigrationMethod? method, CancellationToken cancellationToken)
    {
        var views = observed.Live.Where(view => view.Self.IsMaster).ToList();
        var methods = views.Select(view => method ?? view.Method).Distinct().ToList();
        var usesMigrate = methods.Count > 1 || methods.Contains(MigrationMethod.Windows);
        var masters = await Task.WhenAll(views.Select(view => ReadAsync(nodes, view, usesMigrate, cancellationToken)));

        var slots = new SlotLoad[SlotRange.SlotCount];
        var contents = ImmutableDictionary.CreateBuilder<int, string>();
        foreach (var master in masters)
        {
            foreach (var (slot, load) in master.Slots)
                slots[slot] = load;
            foreach (var (slot, content) in master.MainContents)
                contents[slot] = content;
        }

        return new ClusterLoad(
            [.. slots], masters.ToImmutableDictionary(master => master.Name, master => master.Memory),
            [.. masters.SelectMany(master => master.BigKeys).Distinct().OrderByDescending(key => key.Bytes)])
        {
            MainContents = contents.ToImmutable(),
            Indexes = masters.ToImmutableDictionary(master => master.Name, master => master.Indexes),
            UnlocatedBytes = masters.Where(master => master.UnlocatedBytes > 0)
                .ToImmutableDictionary(master => master.Name, master => master.UnlocatedBytes),
        };
    }

    /// <summary>
    /// A long pipeline doesn't block a server, which reads the pipeline in parts and serves other clients in between.
    /// </summary>
    private static async Task<MasterLoad> ReadAsync(
        INodes nodes, NodeView.Live view, bool usesMigrate, CancellationToken cancellationToken)
    {
        int[] owned = view.KeyCount == 0 ? [] : [.. view.Self.Slots];
        var replies = await nodes.ExecuteAsync(
            view.Member, [RespCommand.Create("INFO", "everything"), .. owned.Select(SlotCommands.CountKeys)],
            cancellationToken);
        var info = InfoText.Parse(replies[0].Text);
        var use = new MemoryUse(info.CommittedMemory, info.Number("maxmemory"), info.Text("maxmemory_policy"));
        var sample = new SizeSample(
            [.. owned.Select((slot, i) => (slot, replies[i + 1].Integer))], info, ServerVersion.Parse(view.Version));
        var sampler = new KeySizeSampler(nodes, view.Member, sample);
        // A key that is too large for MIGRATE gets a server killed, so it must be found however long that takes.
        var maxUnexplained = usesMigrate ? MemoryBudget.LargestKey(use.MaxBytes) / 2 : long.MaxValue;
        await sampler.RunAsync(maxUnexplained, cancellationToken);

        var slots = sample.Estimate();
        var bytes = slots.Values.Sum(slot => slot.Bytes);
        var contents = new Dictionary<int, string>();
        foreach (var (slot, load) in slots.Where(slot => slot.Value.Bytes > bytes / NamedSlotParts))
        {
            if (sampler.MainContentOf(slot, load.Bytes) is { } content)
                contents[slot] = content;
        }

        return new MasterLoad(
            view.Member.Name, use, WithOverhead(slots, DataBytes(info) - bytes), contents, sampler.BigKeys,
            sample.UnlocatedBytes, info.SearchIndexes);
    }

    /// <summary>
    /// Distributes the memory that no key accounts for: first by keys, and the rest by slots. Redis 8.0 needs 2.4 kB
    /// for each slot that has keys.
    /// </summary>
    private static Dictionary<int, SlotLoad> WithOverhead(Dictionary<int, SlotLoad> slots, long overhead)
    {
        if (overhead <= 0 || slots.Count == 0)
            return slots;
        var keys = slots.Values.Sum(slot => slot.Keys);
        var perKey = Math.Min(MaxTableBytesPerKey, overhead / keys);
        var perSlot = (overhead - (perKey * keys)) / slots.Count;
        return slots.ToDictionary(
            slot => slot.Key, slot => slot.Value with { OverheadBytes = (perKey * slot.Value.Keys) + perSlot });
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

    private sealed record MasterLoad(
        string Name, MemoryUse Memory, Dictionary<int, SlotLoad> Slots, Dictionary<int, string> MainContents,
        IReadOnlyList<BigKey> BigKeys, long UnlocatedBytes, long Indexes);
}
