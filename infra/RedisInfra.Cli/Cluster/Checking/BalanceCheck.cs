using System.Collections.Immutable;
using RedisInfra.Admin.Cluster.Discovery;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Cli.Cluster.Checking;

/// <summary>Notes about what may be intended but is worth knowing: uneven slots, masters without a replica.</summary>
internal static class BalanceCheck
{
    public static ImmutableArray<string> Notes(DiscoveredCluster cluster)
    {
        var notes = ImmutableArray.CreateBuilder<string>();
        var masters = cluster.Observed.Live.Where(view => view.Self.IsMaster).ToList();
        if (masters.Count == 0)
            return [];

        var fewest = SlotRange.SlotCount / masters.Count;
        var evenShare = SlotRange.SlotCount % masters.Count == 0 ? $"{fewest}" : $"{fewest} or {fewest + 1}";
        foreach (var view in masters)
        {
            var slots = view.Self.Slots.Count;
            if (slots < fewest || slots > fewest + 1)
                notes.Add($"{view.Member.Name}: owns {slots} slots, an even spread gives it {evenShare}");
        }

        var replicated = cluster.Observed.Live.Select(view => view.Self.Master).ToHashSet();
        foreach (var view in masters.Where(view => !view.Self.Slots.IsEmpty && !replicated.Contains(view.Self.Id)))
            notes.Add($"{view.Member.Name}: has no replica");

        notes.AddRange(cluster.Gone.Select(node =>
            $"{node.Id.Short}: still known to others, but has no address or was left out"));
        return notes.ToImmutable();
    }
}
