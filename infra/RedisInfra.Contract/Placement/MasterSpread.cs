using System.Collections.Immutable;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Contract.Placement;

/// <summary>
/// The masters of a Redis Cluster, and the switchovers that have led to them. Redis only elects a replica with the
/// votes of most masters, so a node or zone with half of the masters is a single point of failure. Pure.
/// </summary>
/// <param name="Shards">The shards after the switchovers.</param>
/// <param name="Switchovers">The switchovers, in their order.</param>
public sealed record MasterSpread(ImmutableArray<PlacedShard> Shards, ImmutableArray<PlannedSwitchover> Switchovers)
{
    /// <summary>The most masters that one node or zone may have, so that the others are a majority.</summary>
    public int Limit => (Shards.Length - 1) / 2;

    /// <summary>
    /// Plans the switchovers that remove single points of failure; none if no such point can be removed. If any choice
    /// of masters survives the loss of each zone, or else of each node, the plan reaches such a choice. A caller may
    /// make only the first switchover, and then plan again.
    /// </summary>
    public static MasterSpread Plan(IEnumerable<PlacedShard> shards)
    {
        // The order mustn't depend on the roles, so that a new plan continues an interrupted one.
        var start = new MasterSpread([.. shards.OrderBy(FirstName, StringComparer.Ordinal)], []);

        // A zone contains its nodes, so masters that are spread over the zones are also spread over the nodes.
        var overZones = start.SpreadOver(FailureDomainKind.Zone);
        if (!overZones.Crowded(FailureDomainKind.Zone).Any())
            return overZones;

        // Nodes fail far more often than zones, so they come first.
        return start.SpreadOver(FailureDomainKind.Node).SpreadOver(FailureDomainKind.Zone);
    }

    /// <summary>The nodes or zones that have more masters than <see cref="Limit"/>, ordered by their names.</summary>
    public IEnumerable<FailureDomain> Crowded(FailureDomainKind kind) => CountMasters(kind)
        .Where(masters => masters.Value > Limit)
        .Select(masters => masters.Key)
        .OrderBy(domain => domain.Name, StringComparer.Ordinal);

    /// <summary>
    /// The switchovers that remove single points of failure. There are none while slots move, or unless the masters of
    /// all slots have answered and have known places.
    /// </summary>
    /// <param name="members">The members that have answered, by their names.</param>
    public static ImmutableArray<PlannedSwitchover> PlanSwitchovers(IReadOnlyDictionary<string, RoleReport> members)
    {
        var placed = members.Where(member => member.Value.Place is not null).ToList();
        var knowsAllMasters = placed.Sum(member => member.Value.Slots) == SlotRange.SlotCount;
        if (!knowsAllMasters || members.Values.Any(member => member.IsMovingSlots))
            return [];

        var replicasOf = placed.ToLookup(member => member.Value.MasterId);
        var shards = new List<PlacedShard>();
        foreach (var master in placed.Where(member => member.Value.Slots > 0))
        {
            var successors = replicasOf[master.Value.Id].Where(replica => replica.Value.CanReplace(master.Value));
            shards.Add(new(ToPod(master), [.. successors.Select(ToPod)]));
        }

        return Plan(shards).Switchovers;

        static PlacedPod ToPod(KeyValuePair<string, RoleReport> member) => new(member.Key, member.Value.Place!);
    }

    private static string FirstName(PlacedShard shard) =>
        shard.Replicas.Append(shard.Master).Select(member => member.Name).Min(StringComparer.Ordinal)!;

    private Dictionary<FailureDomain, int> CountMasters(FailureDomainKind kind) =>
        Shards.CountBy(shard => shard.Master.Place.DomainOf(kind)).ToDictionary();

    private MasterSpread SpreadOver(FailureDomainKind kind)
    {
        var spread = this;
        foreach (var domain in Crowded(kind))
        {
            if (spread.Relieve(domain, kind) is { } relieved && !relieved.CrowdsMoreNodesThan(spread))
                spread = relieved;
        }

        return spread;
    }

    private bool CrowdsMoreNodesThan(MasterSpread before) =>
        Crowded(FailureDomainKind.Node).Except(before.Crowded(FailureDomainKind.Node)).Any();

    /// <summary>Moves masters out of a domain until it isn't crowded; null if not enough of them can leave.</summary>
    private MasterSpread? Relieve(FailureDomain domain, FailureDomainKind kind)
    {
        var spread = this;
        while (spread is not null && spread.Crowded(kind).Contains(domain))
            spread = spread.MoveOneMaster(domain, kind);
        return spread;
    }

    /// <summary>
    /// Makes the shortest chain of switchovers after which the domain has one master less; null if there is no chain.
    /// A chain is needed if the replicas of the domain's masters are in full domains, which must make room first.
    /// </summary>
    private MasterSpread? MoveOneMaster(FailureDomain crowded, FailureDomainKind kind)
    {
        var masters = CountMasters(kind);
        var shardsIn = Shards.ToLookup(shard => shard.Master.Place.DomainOf(kind));
        var chainTo = new Dictionary<FailureDomain, ImmutableStack<PlannedSwitchover>> { [crowded] = [] };
        var unvisited = new Queue<FailureDomain>([crowded]);
        while (unvisited.TryDequeue(out var source))
        {
            foreach (var switchover in shardsIn[source].SelectMany(PossibleSwitchovers))
            {
                var destination = switchover.Replica.Place.DomainOf(kind);
                if (!chainTo.TryAdd(destination, chainTo[source].Push(switchover)))
                    continue;

                // The last link comes first, so that no domain gets a master before it has room.
                if (masters.GetValueOrDefault(destination) < Limit)
                    return chainTo[destination].Aggregate(this, (spread, link) => spread.After(link));
                unvisited.Enqueue(destination);
            }
        }

        return null;
    }

    private static IEnumerable<PlannedSwitchover> PossibleSwitchovers(PlacedShard shard) => shard.Replicas
        .OrderBy(replica => replica.Name, StringComparer.Ordinal)
        .Select(replica => new PlannedSwitchover(shard.Master, replica));

    private MasterSpread After(PlannedSwitchover switchover)
    {
        var shard = Shards.First(candidate => candidate.Master == switchover.Master);
        return new(Shards.Replace(shard, shard.SwitchOver(switchover.Replica)), Switchovers.Add(switchover));
    }
}

/// <summary>A pod and its place.</summary>
/// <param name="Name">The name of the pod, or its host name.</param>
public sealed record PlacedPod(string Name, Place Place);

/// <summary>A shard of a Redis Cluster that has slots, so that its master votes in elections.</summary>
/// <param name="Replicas">The replicas that can replace the master.</param>
public sealed record PlacedShard(PlacedPod Master, ImmutableArray<PlacedPod> Replicas)
{
    /// <summary>The shard after a switchover to one of its replicas.</summary>
    public PlacedShard SwitchOver(PlacedPod replica) => new(replica, Replicas.Replace(replica, Master));
}

/// <summary>A step of <see cref="MasterSpread"/>: the replica replaces its master.</summary>
public sealed record PlannedSwitchover(PlacedPod Master, PlacedPod Replica)
{
    /// <summary>"cache-0-1 on node-b replaces cache-0-0 on node-a".</summary>
    public override string ToString() =>
        $"{Replica.Name} on {Replica.Place.Node} replaces {Master.Name} on {Master.Place.Node}";
}
