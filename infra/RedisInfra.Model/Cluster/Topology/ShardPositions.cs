using System.Collections.Immutable;

namespace RedisInfra.Model.Cluster.Topology;

/// <summary>
/// Assigns members to shards if their names don't say it. The pods of one StatefulSet are numbered consecutively, and
/// no rule based on the number keeps every pod in its shard when the number of shards or of replicas changes. So
/// existing members keep their shards, and new ones fill the free places. Pure.
/// </summary>
public static class ShardPositions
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
        var before = existing.ToDictionary(place => place.Name, StringComparer.Ordinal);
        var free = declared.CountBy(place => place.Shard).ToDictionary();
        var taken = free.Keys.ToDictionary(shard => shard, _ => 0);
        var shards = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var place in declared)
        {
            if (before.TryGetValue(place.Name, out var was) && free.GetValueOrDefault(was.Shard) > 0)
                Put(place.Name, was.Shard);
        }
        foreach (var place in declared.Where(place => !shards.ContainsKey(place.Name)))
            Put(place.Name, free.Where(pair => pair.Value > 0).MinBy(pair => (taken[pair.Key], pair.Key)).Key);
        var places = shards.GroupBy(pair => pair.Value, pair => pair.Key).SelectMany(Numbered)
            .ToDictionary(place => place.Name, StringComparer.Ordinal);
        return [.. declared.Select(place => places[place.Name])];

        void Put(string name, int shard)
        {
            shards[name] = shard;
            free[shard]--;
            taken[shard]++;
        }

        // Members that were in the shard come first, in their old order; then the others as declared.
        IEnumerable<ShardPosition> Numbered(IGrouping<int, string> shard) => shard
            .OrderBy(name => before.TryGetValue(name, out var was) && was.Shard == shard.Key ? was.Index : int.MaxValue)
            .Select((name, index) => new ShardPosition(name, shard.Key, index));
    }
}
