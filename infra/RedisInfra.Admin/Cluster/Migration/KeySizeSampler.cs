using System.Text;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Measures keys of one master with MEMORY USAGE, until their <see cref="SizeSample"/> is precise or the time is up. It
/// only reads, changes no key's access time, and sends no command whose duration grows with the data.
/// </summary>
internal sealed class KeySizeSampler(INodes nodes, Member master, SizeSample sample)
{
    /// <summary>A master with up to so many keys is measured completely.</summary>
    private const int FewKeys = 5000;

    private const int OrdinarySlots = 128;
    private const int MinKeysPerSlot = 4;
    private const int MaxKeysPerSlot = 256;
    private const int KeysOfCrowdedSlots = 8192;
    private const string ScanCount = "2000";

    /// <summary>The elements of a collection that the first and the last MEMORY USAGE look at.</summary>
    private const int FewElements = 64, ManyElements = 10_000;

    /// <summary>No element of a large collection is smaller, so a size limits the number of elements.</summary>
    private const int MinElementBytes = 32;

    /// <summary>The elements that one pipeline may look at, which takes a server a few milliseconds.</summary>
    private const int ElementsAtOnce = 50_000;

    private static readonly TimeSpan s_timeLimit = TimeSpan.FromSeconds(8);

    private readonly long _start = nodes.Time.GetTimestamp();
    private readonly HashSet<string> _listed = new(StringComparer.Ordinal);
    private readonly Dictionary<int, Key> _largest = [];
    private readonly Dictionary<int, Key> _largestTagged = [];
    private readonly List<BigKey> _bigKeys = [];

    /// <summary>The big keys that were found.</summary>
    public IReadOnlyList<BigKey> BigKeys => _bigKeys;

    private bool HasTime => nodes.Time.GetElapsedTime(_start) < s_timeLimit;

    /// <param name="maxUnexplained">The scan continues after its time while more memory is unexplained.</param>
    public async Task RunAsync(long maxUnexplained, CancellationToken cancellationToken)
    {
        var listed = await ListAsync(cancellationToken);
        _listed.UnionWith(listed.Select(Identity));
        await MeasureAsync(listed, cancellationToken);
        // If none of the listed keys has a size, an ACL forbids MEMORY USAGE.
        if (_largest.Count == 0)
            return;
        if (sample.Keys <= FewKeys)
            sample.EndScan();

        List<ReadOnlyMemory<byte>> found = [];
        var cursor = "0";
        while (NeedsMore())
        {
            // The next keys are listed while the previous ones are measured, which saves a round trip.
            var scan = nodes.SendAsync(
                master, [RespCommand.Create("SCAN", cursor, "COUNT", ScanCount)], default, cancellationToken);
            await Task.WhenAll(scan, MeasureAsync(found, cancellationToken));
            // An ACL may forbid SCAN.
            if ((await scan)[0].Items is not [var next, var names])
                return;
            found = [.. names.Items.Select(name => name.Bytes).Where(name => !_listed.Contains(Identity(name)))];
            cursor = next.Text;
            if (cursor != "0")
                continue;
            await MeasureAsync(found, cancellationToken);
            sample.EndScan();
        }

        bool NeedsMore() =>
            !sample.IsComplete && ((HasTime && !sample.IsPrecise) || sample.UnexplainedBytes > maxUnexplained);
    }

    /// <summary>The key or the hash tag that takes most of a slot's memory; null if none was measured.</summary>
    public string? MainContentOf(int slot, long slotBytes)
    {
        if (!_largest.TryGetValue(slot, out var largest))
            return null;
        return largest.Bytes <= slotBytes / 2 && _largestTagged.TryGetValue(slot, out var tagged)
            ? $"hash tag {KeyText.Format(KeySlot.HashTag(tagged.Name.Span))}"
            : $"key {KeyText.Format(largest.Name.Span)}";
    }

    private static string Identity(ReadOnlyMemory<byte> name) => Encoding.Latin1.GetString(name.Span);

    /// <summary>Lists some keys of each crowded slot, and of evenly spaced other slots.</summary>
    private async Task<List<ReadOnlyMemory<byte>>> ListAsync(CancellationToken cancellationToken)
    {
        var crowded = sample.CrowdedSlots.ToList();
        var ordinary = sample.OrdinarySlots.ToList();
        var step = Math.Max(1, ordinary.Count / OrdinarySlots);
        var keysOfEach = Math.Clamp(KeysOfCrowdedSlots / Math.Max(1, crowded.Count), MinKeysPerSlot, MaxKeysPerSlot);
        RespCommand[] commands = sample.Keys <= FewKeys
            ? [.. crowded.Concat(ordinary).Select(slot => SlotCommands.ListKeys(slot, FewKeys))]
            :
            [
                .. crowded.Select(slot => SlotCommands.ListKeys(slot, keysOfEach)),
                .. ordinary.Where((_, i) => i % step == 0).Select(slot => SlotCommands.ListKeys(slot, MinKeysPerSlot)),
            ];
        if (commands.Length == 0)
            return [];
        var lists = await nodes.ExecuteAsync(master, commands, cancellationToken);
        return [.. lists.SelectMany(list => list.Items).Select(name => name.Bytes)];
    }

    /// <summary>
    /// Measures keys. MEMORY USAGE extrapolates from the first elements of a collection, so larger collections are
    /// measured again with more elements. SAMPLES 0 would block the server for as long as the collection is large.
    /// </summary>
    private async Task MeasureAsync(List<ReadOnlyMemory<byte>> names, CancellationToken cancellationToken)
    {
        var sizes = await AskAsync(names.Select(name => SlotCommands.MemoryUsage(name, FewElements)));
        var keys = names.Zip(sizes, (name, size) => new Key(name, size.Integer))
            .ToLookup(key => key.MaxElements > FewElements);
        foreach (var key in keys[false])
            Add(key, SizeAccuracy.Exact);

        var types = await AskAsync(keys[true].Select(key => RespCommand.OfBinary(["TYPE"], key.Name)));
        var larger = keys[true].Zip(types).ToLookup(pair => pair.Second.Text == "string", pair => pair.First);
        foreach (var key in larger[true])
            Add(key, SizeAccuracy.Exact);

        foreach (var batch in Batches(larger[false]))
        {
            if (!HasTime)
            {
                batch.ForEach(key => Add(key, SizeAccuracy.Extrapolated));
                continue;
            }

            var fewer = await AskAsync(batch.Select(key => SlotCommands.MemoryUsage(key.Name, ManyElements / 2)));
            var many = await AskAsync(batch.Select(key => SlotCommands.MemoryUsage(key.Name, ManyElements)));
            foreach (var (i, first) in batch.Index())
            {
                var key = first with { Bytes = many[i].Integer };
                // Commands that count elements would count as an access. But if a size has changed with the number of
                // elements, and then has stopped changing, all elements were seen.
                var hasSettled = first.Bytes != key.Bytes && fewer[i].Integer == key.Bytes;
                var isWhole = hasSettled || key.MaxElements <= ManyElements;
                Add(key, isWhole ? SizeAccuracy.AllElements : SizeAccuracy.Extrapolated);
            }
        }

        async Task<RespValue[]> AskAsync(IEnumerable<RespCommand> commands) => commands.ToList() is [_, ..] all
            ? await nodes.SendAsync(master, all, default, cancellationToken)
            : [];
    }

    private static IEnumerable<List<Key>> Batches(IEnumerable<Key> collections)
    {
        List<Key> batch = [];
        long elements = 0;
        foreach (var key in collections)
        {
            batch.Add(key);
            elements += Math.Min(key.MaxElements, ManyElements);
            if (elements < ElementsAtOnce)
                continue;
            yield return batch;
            batch = [];
            elements = 0;
        }

        yield return batch;
    }

    private void Add(Key key, SizeAccuracy accuracy)
    {
        // The key was deleted meanwhile, or may not be measured.
        if (key.Bytes == 0)
            return;
        var slot = KeySlot.Compute(key.Name.Span);
        sample.Add(slot, key.Bytes, accuracy);
        if (key.Bytes > _largest.GetValueOrDefault(slot).Bytes)
            _largest[slot] = key;
        var hasTag = KeySlot.HashTag(key.Name.Span).Length < key.Name.Length;
        if (hasTag && key.Bytes > _largestTagged.GetValueOrDefault(slot).Bytes)
            _largestTagged[slot] = key;
        if (key.Bytes >= SizeSample.BigBytes)
            _bigKeys.Add(BigKeySample.ToBigKey(master, key.Name, key.Bytes));
    }

    private readonly record struct Key(ReadOnlyMemory<byte> Name, long Bytes)
    {
        public long MaxElements => Bytes / MinElementBytes;
    }
}
