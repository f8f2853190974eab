using System.Collections.Immutable;
using RedisInfra.Contract.Cluster;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Migration;

/// <summary>What the agents of a shard are told before slots move. Pure.</summary>
/// <param name="Members">The master, and the replicas for which the hold matters.</param>
/// <param name="UsesWindows">Whether the keys move with MIGRATE.</param>
public sealed record ShardHold(ImmutableArray<Member> Members, MoveHold Hold, bool UsesWindows)
{
    /// <summary>The holds of all shards that take part in these moves.</summary>
    public static List<ShardHold> Plan(
        ObservedCluster observed, IReadOnlyCollection<(Member From, Member To, SlotSet Slots)> moves, bool usesWindows)
    {
        var masters = moves.SelectMany(move => new[] { move.To, move.From }).Distinct();
        return [.. masters.Select(HoldOf)];

        ShardHold HoldOf(Member master)
        {
            var arriving = moves.Where(move => move.To == master).GroupBy(move => IdOf(move.From)).ToDictionary(
                source => source.Key, source => $"{SlotSet.FromRanges(source.SelectMany(move => move.Slots.Ranges))}");

            // The source of an atomic migration keeps all keys until it has lost their slots.
            var destinations = moves.Where(move => usesWindows && move.From == master).Select(move => IdOf(move.To));
            var hold = new MoveHold(arriving, [.. destinations.Distinct()]);
            var replicas = hold.IsEmpty ? [] : observed.ReplicasOf(observed.ViewOf(master)!.Self.Id);
            return new([master, .. replicas.Select(view => view.Member)], hold, usesWindows);
        }

        string IdOf(Member member) => observed.ViewOf(member)!.Self.Id.Value;
    }

    /// <summary>The hold after the replicas have got the keys of these slots.</summary>
    public ShardHold Without(SlotSet arrived)
    {
        var arriving = Hold.Arriving.Select(source => (source.Key, Slots: SlotSet.Parse(source.Value).Except(arrived)))
            .Where(source => !source.Slots.IsEmpty)
            .ToDictionary(source => source.Key, source => $"{source.Slots}");
        return this with { Hold = Hold with { Arriving = arriving } };
    }
}
