using System.Collections.Immutable;
using RedisInfra.Contract.Placement;

namespace RedisInfra.Model.Placement;

/// <summary>
/// Decides which pods move because they share a node or zone needlessly. A pod only moves if that removes or lessens a
/// single point of failure, and if it then shares neither its node nor its zone with more pods than before. Pure.
/// </summary>
public sealed class PodMovePlan
{
    /// <summary>Two domains may have all masters but two, so few moves are needed for a safe choice.</summary>
    private const int MaxMovesForMasters = 3;

    private static readonly FailureDomainKind[] s_kinds = [FailureDomainKind.Node, FailureDomainKind.Zone];

    private readonly Func<PlacedPod, IEnumerable<Place>> _destinationsOf;
    private readonly List<ImmutableArray<PlacedPod>> _groups;
    private readonly List<PodMove> _moves;

    private PodMovePlan(
        IEnumerable<ImmutableArray<PlacedPod>> groups, IEnumerable<PodMove> moves,
        Func<PlacedPod, IEnumerable<Place>> destinationsOf)
    {
        _groups = [.. groups];
        _moves = [.. moves];
        _destinationsOf = destinationsOf;
    }

    /// <summary>The moves in their order, at most one for each pod. A caller makes one, and plans again.</summary>
    /// <param name="groups">The pods that replace one another: the members of a shard, Sentinels, or proxies.</param>
    /// <param name="areShards">Whether the groups are the shards of a Redis Cluster, whose masters vote.</param>
    /// <param name="destinationsOf">The places where a pod could start now; none if the pod must stay.</param>
    public static ImmutableArray<PodMove> Create(
        IEnumerable<ImmutableArray<PlacedPod>> groups, bool areShards,
        Func<PlacedPod, IEnumerable<Place>> destinationsOf)
    {
        var plan = new PodMovePlan(groups.Where(group => !group.IsEmpty), [], destinationsOf);
        plan.SpreadGroups();
        if (!areShards)
            return [.. plan._moves];

        // A zone contains its nodes, so a choice of masters that survives each zone also survives each node.
        var safe = plan.WithSafeMasters(FailureDomainKind.Zone) ?? plan.WithSafeMasters(FailureDomainKind.Node);
        return [.. (safe ?? plan)._moves];
    }

    private void SpreadGroups()
    {
        for (var index = 0; index < _groups.Count; index++)
        {
            while (FindMoveWithin(_groups[index]) is { } move)
                Add(index, move);
        }
    }

    /// <summary>A move out of a domain that has several pods of the group, and at least half of the group.</summary>
    private PodMove? FindMoveWithin(ImmutableArray<PlacedPod> group)
    {
        var limit = Math.Max(1, (group.Length - 1) / 2);
        foreach (var kind in s_kinds)
        {
            var counts = CountPods(group, kind);
            foreach (var pod in group.Reverse())
            {
                var domain = pod.Place.DomainOf(kind);
                if (counts[domain] <= limit)
                    continue;

                var emptier = HarmlessDestinations(pod, group)
                    .Where(place => counts.GetValueOrDefault(place.DomainOf(kind)) < counts[domain] - 1)
                    .ToImmutableArray();
                if (!emptier.IsEmpty)
                    return new PodMove(pod, emptier, $"{domain} has {counts[domain]} of {group.Length} pods");
            }
        }

        return null;
    }

    /// <summary>This plan with the moves after which some choice of masters is safe; null if there are none.</summary>
    private PodMovePlan? WithSafeMasters(FailureDomainKind kind)
    {
        var plan = new PodMovePlan(_groups, _moves, _destinationsOf);
        while (!plan.HasSafeMasters(kind))
        {
            var hasMovedEnough = plan._moves.Count - _moves.Count >= MaxMovesForMasters;
            if (hasMovedEnough || !plan.TryAddMoveForMasters(kind))
                return null;
        }

        return plan;
    }

    private bool HasSafeMasters(FailureDomainKind kind)
    {
        var shards = _groups.Select(group => new PlacedShard(group[0], group.RemoveAt(0)));
        return !MasterSpread.Plan(shards).Crowded(kind).Any();
    }

    /// <summary>Gives a shard a member in a domain that may have more masters than it has shards.</summary>
    private bool TryAddMoveForMasters(FailureDomainKind kind)
    {
        var limit = (_groups.Count - 1) / 2;
        var shardsIn = _groups.SelectMany(group => CountPods(group, kind).Keys).CountBy(domain => domain)
            .ToDictionary();

        // The shards whose members are all in full domains come first.
        foreach (var (index, group) in _groups.Index().OrderByDescending(shard => shard.Item.Min(ShardsBeside)))
        {
            var ownDomains = CountPods(group, kind);
            foreach (var pod in group.Reverse().OrderByDescending(ShardsBeside))
            {
                var underused = HarmlessDestinations(pod, group)
                    .Where(place => !ownDomains.ContainsKey(place.DomainOf(kind)))
                    .Where(place => shardsIn.GetValueOrDefault(place.DomainOf(kind)) < limit)
                    .ToImmutableArray();
                if (underused.IsEmpty)
                    continue;

                var noun = kind == FailureDomainKind.Zone ? "zone" : "node";
                Add(index, new PodMove(pod, underused, $"no choice of masters survives the loss of every {noun}"));
                return true;
            }
        }

        return false;

        int ShardsBeside(PlacedPod pod) => shardsIn[pod.Place.DomainOf(kind)];
    }

    /// <summary>
    /// The other places in which a pod shares neither its node nor its zone with more pods of its group than now. The
    /// emptiest zone comes first.
    /// </summary>
    private IEnumerable<Place> HarmlessDestinations(PlacedPod pod, ImmutableArray<PlacedPod> group)
    {
        if (_moves.Any(move => move.Pod.Name == pod.Name))
            return [];

        var others = group.Remove(pod);
        var onNodes = CountPods(others, FailureDomainKind.Node);
        var inZones = CountPods(others, FailureDomainKind.Zone);
        return _destinationsOf(pod)
            .Where(place => place != pod.Place)
            .Where(place => OnNode(place) <= OnNode(pod.Place) && InZone(place) <= InZone(pod.Place))
            .OrderBy(InZone).ThenBy(OnNode).ThenBy(place => place.Node, StringComparer.Ordinal);

        int OnNode(Place place) => onNodes.GetValueOrDefault(place.DomainOf(FailureDomainKind.Node));

        int InZone(Place place) => inZones.GetValueOrDefault(place.DomainOf(FailureDomainKind.Zone));
    }

    private void Add(int group, PodMove move)
    {
        _moves.Add(move);
        _groups[group] = _groups[group].Replace(move.Pod, move.Pod with { Place = move.Destinations[0] });
    }

    private static Dictionary<FailureDomain, int> CountPods(IEnumerable<PlacedPod> pods, FailureDomainKind kind) =>
        pods.CountBy(pod => pod.Place.DomainOf(kind)).ToDictionary();
}

/// <summary>A step of <see cref="PodMovePlan"/>: a pod restarts so that the scheduler finds a better place.</summary>
/// <param name="Destinations">The better places. The scheduler chooses, and may choose none of them.</param>
/// <param name="Reason">Why the pod moves: "node node-a has 2 of 3 pods".</param>
public sealed record PodMove(PlacedPod Pod, ImmutableArray<Place> Destinations, string Reason)
{
    /// <summary>"cache-1 (node node-a has 2 of 3 pods)".</summary>
    public override string ToString() => $"{Pod.Name} ({Reason})";
}
