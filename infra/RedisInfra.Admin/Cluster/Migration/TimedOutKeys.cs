using System.Collections.Concurrent;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Tracks the keys of MIGRATEs that timed out, which may have left copies at the destination. If a client deletes such
/// a key at the source before it is sent again, the copy takes its place (hazard 21). The copy can't be told apart from
/// a key that a client has written anew, so it isn't deleted, but reported to the user.
/// </summary>
internal sealed class TimedOutKeys(MoveContext context)
{
    private const int MaxListed = 1000;
    private readonly ConcurrentDictionary<ReadOnlyMemory<byte>, (int Slot, Member To)> _keys = new(KeyBytes.Instance);

    public void Add(KeyGroup group, Member destination)
    {
        foreach (var key in group.Keys)
            _keys[key.Bytes] = (group.Slot, destination);
    }

    /// <summary>Forgets keys that the source still had when they were sent again.</summary>
    public void Remove(IEnumerable<RespValue> keys)
    {
        if (_keys.IsEmpty)
            return;
        foreach (var key in keys)
            _keys.TryRemove(key.Bytes, out _);
    }

    /// <summary>Finds the remaining keys that exist at their destination, once no slot is open.</summary>
    public async Task<IEnumerable<Diagnostic>> CheckAsync(ObservedCluster observed)
    {
        if (_keys.IsEmpty || OpenSlotPlan.IsOpen(observed))
            return [];
        var names = new List<string>();
        foreach (var owner in observed.Live.Where(view => view.Self.IsMaster))
        {
            var keys = _keys
                .Where(entry => entry.Value.To.Shard == owner.Member.Shard)
                .Select(entry => new HeldKey(entry.Value.Slot, entry.Key))
                .Where(key => owner.Self.Slots.Contains(key.Slot))
                .OrderBy(key => KeyText.Format(key.Name.Span))
                .ToList();
            var missing = await Leftovers.MissingAsync(context.Nodes, owner.Member, keys, context.Abort);
            names.AddRange(keys.Except(missing).Select(key => KeyText.Format(key.Name.Span)));
        }
        _keys.Clear();
        if (names.Count == 0)
            return [];
        return
        [
            ClusterErrors.DeletedKeysMayBeBack.At(
                Amounts.Count(names.Count, "key"),
                "A MIGRATE timed out, and the source no longer had these keys afterwards: "
                    + $"{Amounts.List(names, MaxListed)}."),
        ];
    }
}
