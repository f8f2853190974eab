using System.Collections.Immutable;

namespace RedisInfra.Model.Cluster.Topology;

/// <summary>
/// Assigns members to shards where their names don't show their shards. The pods of one StatefulSet are numbered
/// consecutively, and no rule based on the number keeps every pod in its shard when the number of shards or of replicas
/// changes. So existing members keep their shards, and new members fill the free places. Pure.
/// </summary>
internal static class ShardPositions
{
    /// <summary>
    /// Assigns the declared members: as many shards of the same sizes as declared. A member changes its shard only if
    /// that shard isn't declared any more or is full; then the member that is declared last changes.
    /// </summary>
    /// <param name="existing">The existing members with their shards.</param>
    /// <param name="declared">The declared members, in the order in which they are added and kept.</param>
    /// <returns>The declared members, in order.</returns>
    public static ImmutableArray<ShardPosition> Keep(
        IReadOnlyCollection<ShardPosition> existing, IReadOnlyCollection<ShardPosition> declared)
    {
        var before = existing.ToDictionary(position => position.Name, StringComparer.Ordinal);
        var free = declared.CountBy(position => position.Shard).ToDictionary();
        var taken = free.Keys.ToDictionary(shard => shard, _ => 0);
        var shards = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var position in declared)
        {
            if (before.TryGetValue(position.Name, out var previous) && free.GetValueOrDefault(previous.Shard) > 0)
                Put(position.Name, previous.Shard);
        }
        foreach (var position in declared.Where(position => !shards.ContainsKey(position.Name)))
        {
            var emptiest = free.Where(pair => pair.Value > 0).MinBy(pair => (taken[pair.Key], pair.Key));
            Put(position.Name, emptiest.Key);
        }
        var positions = shards.GroupBy(pair => pair.Value, pair => pair.Key).SelectMany(Numbered)
            .ToDictionary(position => position.Name, StringComparer.Ordinal);
        return [.. declared.Select(position => positions[position.Name])];

        void Put(string name, int shard)
        {
            shards[name] = shard;
            free[shard]--;
            taken[shard]++;
        }

        // Members that were in the shard come first, in their old order; then the others as declared.
        IEnumerable<ShardPosition> Numbered(IGrouping<int, string> shard) => shard
            .OrderBy(name => FormerIndex(name, shard.Key) ?? int.MaxValue)
            .Select((name, index) => new ShardPosition(name, shard.Key, index));

        int? FormerIndex(string name, int shard) =>
            before.TryGetValue(name, out var previous) && previous.Shard == shard ? previous.Index : null;
    }
}

/// <summary>The position of a member in the cluster, independent of its address.</summary>
/// <param name="Shard">The member's shard, from 0.</param>
/// <param name="Index">The member's number in the shard, from 0.</param>
internal sealed record ShardPosition(string Name, int Shard, int Index);
