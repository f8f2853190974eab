using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>The moves that would distribute slots evenly, before the checks whether they are allowed.</summary>
internal sealed record RebalanceDraft(
    RebalanceInput Input, ViewScan Scan, ClusterLoad Load, SlotQuotas Quotas)
{
    public required MigrationMethod Method { get; init; }

    public required ImmutableArray<SlotMove> Moves { get; init; }

    /// <summary>Number of runs of slots that were examined; a test limits it.</summary>
    public required int Looks { get; init; }

    public static RebalanceDraft Create(RebalanceInput situation, ViewScan scan, ClusterLoad load)
    {
        var planned = situation.PlannedMasters;
        var quotas = SlotQuotas.For(planned);
        var method = MethodChecks.Choose(situation);
        var map = new SlotMap(planned);
        var leaves = Leaving(situation, quotas, map, KeyChecks.Costs(situation, load, method));
        var assignment = SlotAssignment.Compute(planned, quotas, map, leaves);
        return new RebalanceDraft(situation, scan, load, quotas)
        {
            Method = method,
            Looks = assignment.Looks,
            Moves = [.. MoveOrder.Sort(MovesOf(situation, load, quotas, map, assignment.To))],
        };
    }

    /// <summary>Number of slots that a master has above its quota; negative if it needs more.</summary>
    public int Spare(int master) => Input.PlannedMasters[master].Owned.Count - Quotas.Of[master]
        - (Quotas.Undecided.Contains(master) ? 1 : 0);

    public ImmutableArray<Diagnostic> Refusals() =>
    [
        .. QuotaChecks.Refusals(this), .. MemoryChecks.Refusals(this), .. KeyChecks.Refusals(this),
        .. FunctionChecks.Refusals(this), .. MethodChecks.Refusals(this),
    ];

    public RebalancePlan ToPlan() => new(
        Moves, FunctionChecks.Copies(this), ClusterFingerprint.Compute(Input.Observed), Method,
        [.. MethodChecks.Warnings(this), .. KeyChecks.Warnings(this), .. MemoryChecks.Warnings(this),
            .. ShardChecks.Warnings(this)])
    {
        KeepRole = RoleKeepers.Find(Input, Input.PlannedMasters.Where((_, i) => Quotas.Of[i] == 0)
            .Select(master => master.Member)),
    };

    private static bool[] Leaving(RebalanceInput situation, SlotQuotas quotas, SlotMap map, long[] costs)
    {
        var planned = situation.PlannedMasters;
        bool[] takes = [.. planned.Select((master, i) =>
            quotas.Of[i] > master.Owned.Count || quotas.Undecided.Contains(i))];
        var leaves = new bool[SlotRange.SlotCount];
        for (var i = 0; i < planned.Length; i++)
        {
            var count = planned[i].Owned.Count - quotas.Of[i];
            if (count <= 0)
                continue;
            foreach (var slot in SlotChoice.Leaving(map, takes, planned[i].Owned, costs, count))
                leaves[slot] = true;
        }
        return leaves;
    }

    private static List<SlotMove> MovesOf(
        RebalanceInput situation, ClusterLoad load, SlotQuotas quotas, SlotMap map, IReadOnlyList<int> to)
    {
        var gets = to.Where(master => master != SlotMap.Nobody).CountBy(master => master).ToDictionary();
        var pairs = Enumerable.Range(0, SlotRange.SlotCount).Where(slot => to[slot] != SlotMap.Nobody)
            .GroupBy(slot => (From: map[slot], To: to[slot]));
        var moves = new List<SlotMove>();
        foreach (var pair in pairs)
        {
            var from = situation.PlannedMasters[pair.Key.From];
            var taker = situation.PlannedMasters[pair.Key.To];
            var slots = SlotSet.FromSlots(pair);
            var held = load.LoadOf(slots);
            var gives = from.Shard is null ? $"{from.Name} must own none"
                : $"{from.Name} owns {from.Owned.Count} of {quotas.Of[pair.Key.From]}";
            moves.Add(new SlotMove(from.Member, taker.Member, slots, held.Keys, held.Bytes,
                $"{gives} and {taker.Name} {taker.Owned.Count} of {taker.Owned.Count + gets[pair.Key.To]}"));
        }
        return moves;
    }
}
