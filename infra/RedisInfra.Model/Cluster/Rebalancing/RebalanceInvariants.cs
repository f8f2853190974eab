using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>
/// Checks the invariants before and after planning. A violation is a bug in RedisInfra, never a user's mistake.
/// </summary>
internal static class RebalanceInvariants
{
    public static void CheckEntry(ObservedCluster observed, RebalanceRequest request)
    {
        var expected = request.Members.Select(member => member.Name);
        if (!observed.Views.Select(view => view.Member.Name).SequenceEqual(expected, StringComparer.Ordinal))
            throw Bug("the views don't match the request's members, in order");
    }

    /// <summary>
    /// Checks the plan's predicted result: every move gives slots that its source owns, and in the end every slot has
    /// an owner and every master its quota.
    /// </summary>
    public static void CheckExit(ImmutableArray<PlannedMaster> planned, SlotQuotas quotas, IEnumerable<SlotMove> moves)
    {
        var numbers = planned.Select((master, i) => (master.Name, i))
            .ToDictionary(pair => pair.Name, pair => pair.i, StringComparer.Ordinal);
        var owners = Owners(planned);
        var pairs = new HashSet<(int, int)>();
        foreach (var move in moves)
        {
            var from = numbers[move.From.Name];
            var to = numbers[move.To.Name];
            if (move.Slots.IsEmpty)
                throw Bug($"a move from {move.From.Name} to {move.To.Name} is empty");
            if (!pairs.Add((from, to)))
                throw Bug($"two moves go from {move.From.Name} to {move.To.Name}");
            foreach (var slot in move.Slots)
            {
                if (owners[slot] != from)
                    throw Bug($"{move.From.Name} would give slot {slot}, which it doesn't own");
                owners[slot] = to;
            }
        }
        CheckQuotas(planned, quotas, owners);
    }

    private static int[] Owners(ImmutableArray<PlannedMaster> planned)
    {
        int[] owners = [.. Enumerable.Repeat(SlotMap.Nobody, SlotRange.SlotCount)];
        for (var master = 0; master < planned.Length; master++)
        {
            foreach (var slot in planned[master].Owned)
            {
                if (owners[slot] != SlotMap.Nobody)
                    throw Bug($"slot {slot} has two owners");
                owners[slot] = master;
            }
        }
        var unowned = Array.IndexOf(owners, SlotMap.Nobody);
        if (unowned >= 0)
            throw Bug($"slot {unowned} has no owner");

        return owners;
    }

    private static void CheckQuotas(ImmutableArray<PlannedMaster> planned, SlotQuotas quotas, int[] owners)
    {
        var owned = new int[planned.Length];
        foreach (var owner in owners)
            owned[owner]++;
        var extras = quotas.Extras;
        for (var master = 0; master < planned.Length; master++)
        {
            var quota = quotas.Counts[master];
            var over = owned[master] - quota;
            if (over == 1 && quotas.Undecided.Contains(master))
                extras--;
            else if (over != 0)
                throw Bug($"{planned[master].Name} would own {owned[master]} slots instead of {quota}");
        }
        if (extras != 0)
            throw Bug($"{extras} slots would have no new owner");
    }

    private static InvalidOperationException Bug(string what) => new($"bug in RedisInfra: {what}");
}
