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

    public static RebalanceDraft Create(RebalanceInput input, ViewScan scan, ClusterLoad load)
    {
        var planned = input.PlannedMasters;
        var quotas = SlotQuotas.For(planned);
        var method = MethodChecks.Choose(input);
        var map = new SlotMap(planned);
        var leaves = Leaving(input, quotas, map, KeyChecks.Costs(input, load, method));
        var assignment = SlotAssignment.Compute(planned, quotas, map, leaves);
        return new RebalanceDraft(input, scan, load, quotas)
        {
            Method = method,
            Looks = assignment.Looks,
            Moves = [.. MoveOrder.Sort(MovesOf(input, load, quotas, map, assignment.To))],
        };
    }

    /// <summary>Number of slots that a master has above its quota; negative if it needs more.</summary>
    public int Spare(int master) => Input.PlannedMasters[master].Owned.Count - Quotas.Counts[master]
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
        KeepRole = RoleKeepers.Find(Input, Input.PlannedMasters.Where((_, i) => Quotas.Counts[i] == 0)
            .Select(master => master.Member)),
    };

    private static bool[] Leaving(RebalanceInput input, SlotQuotas quotas, SlotMap map, long[] costs)
    {
        var planned = input.PlannedMasters;
        bool[] takes = [.. planned.Select((master, i) =>
            quotas.Counts[i] > master.Owned.Count || quotas.Undecided.Contains(i))];
        var leaves = new bool[SlotRange.SlotCount];
        for (var i = 0; i < planned.Length; i++)
        {
            var count = planned[i].Owned.Count - quotas.Counts[i];
            if (count <= 0)
                continue;
            foreach (var slot in SlotChoice.Leaving(map, takes, planned[i].Owned, costs, count))
                leaves[slot] = true;
        }
        return leaves;
    }

    private static List<SlotMove> MovesOf(
        RebalanceInput input, ClusterLoad load, SlotQuotas quotas, SlotMap map,
        IReadOnlyList<int> newOwners)
    {
        var slotsReceived = newOwners.Where(master => master != SlotMap.Nobody).CountBy(master => master)
            .ToDictionary();
        var pairs = Enumerable.Range(0, SlotRange.SlotCount).Where(slot => newOwners[slot] != SlotMap.Nobody)
            .GroupBy(slot => (From: map[slot], To: newOwners[slot]));
        var moves = new List<SlotMove>();
        foreach (var pair in pairs)
        {
            var from = input.PlannedMasters[pair.Key.From];
            var destination = input.PlannedMasters[pair.Key.To];
            var slots = SlotSet.FromSlots(pair);
            var data = load.LoadOf(slots);
            var gives = from.Shard is null
                ? $"{from.Name} must own none"
                : $"{from.Name} owns {from.Owned.Count} of {quotas.Counts[pair.Key.From]}";
            var finalCount = destination.Owned.Count + slotsReceived[pair.Key.To];
            var reason = $"{gives} and {destination.Name} {destination.Owned.Count} of {finalCount}";
            moves.Add(new SlotMove(from.Member, destination.Member, slots, data.Keys, data.Bytes, reason));
        }
        return moves;
    }
}
