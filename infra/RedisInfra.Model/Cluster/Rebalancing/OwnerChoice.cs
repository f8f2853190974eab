using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>
/// The owner of each slot after a plan. First the fewest and lightest slots give each master its quota. Then
/// <see cref="FillBalancer"/> exchanges slots until the shards are evenly filled.
/// </summary>
/// <param name="Owners">For each slot, the position of its owner among the planned masters.</param>
/// <param name="Quotas">The numbers of slots that these owners must have.</param>
internal sealed record OwnerChoice(IReadOnlyList<int> Owners, SlotQuotas Quotas)
{
    /// <summary>Whether slots were chosen by their bytes, beyond what the quotas need.</summary>
    public bool EvensFill { get; init; }

    /// <summary>Number of runs of slots that were examined; a test limits it.</summary>
    public int Looks { get; init; }

    /// <param name="today">The present owners.</param>
    /// <param name="costs">The cost of moving each slot.</param>
    public static OwnerChoice Make(RebalanceInput input, ClusterLoad load, SlotMap today, long[] costs)
    {
        if (input.Request.Target is { } target)
            return Following(input.PlannedMasters, target);

        var byQuotas = ByQuotas(input, today, costs);
        var moving = Enumerable.Range(0, SlotRange.SlotCount).Count(slot => byQuotas.Owners[slot] != today[slot]);
        var isByBytes = input.Request.Balance == SlotBalance.Bytes;
        // Putting a few slots back that were moved by hand is no reason to move gigabytes.
        var isReshaped = input.IsResized || moving > RebalanceDefaults.FewSlots;
        var mayCorrect = isByBytes && input.Request.CorrectsFill;
        if (!isReshaped && !mayCorrect)
            return byQuotas;

        var state = new FillState(input, load, today, byQuotas.Owners, costs);
        FillBalancer.Improve(input, state);
        if (!isReshaped && !FillRules.IsWorthCorrecting(input, ShardFill.Of(input, load, state.Owners)))
            return byQuotas;

        return byQuotas with
        {
            Owners = state.Owners,
            Quotas = isByBytes ? SlotQuotas.Exactly(input.PlannedMasters.Length, state.Owners) : byQuotas.Quotas,
            EvensFill = !state.Owners.SequenceEqual(byQuotas.Owners),
        };
    }

    private static OwnerChoice Following(ImmutableArray<PlannedMaster> planned, SlotTarget target)
    {
        var owners = new int[SlotRange.SlotCount];
        foreach (var (position, master) in planned.Index())
        {
            foreach (var slot in master.Shard is { } shard ? target.After[shard.Index] : SlotSet.Empty)
                owners[slot] = position;
        }

        return new OwnerChoice(owners, SlotQuotas.Exactly(planned.Length, owners));
    }

    private static OwnerChoice ByQuotas(RebalanceInput input, SlotMap today, long[] costs)
    {
        var planned = input.PlannedMasters;
        var quotas = input.Request.Balance == SlotBalance.Bytes ? SlotQuotas.Keeping(input) : SlotQuotas.For(planned);
        var assignment = SlotAssignment.Compute(planned, quotas, today, Leaving(planned, quotas, today, costs));
        int[] owners = [.. assignment.To.Select((to, slot) => to == SlotMap.Nobody ? today[slot] : to)];
        return new OwnerChoice(owners, quotas) { Looks = assignment.Looks };
    }

    private static bool[] Leaving(ImmutableArray<PlannedMaster> planned, SlotQuotas quotas, SlotMap map, long[] costs)
    {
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
}
