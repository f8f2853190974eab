using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>
/// Improves a plan until the shards are evenly filled. The best distribution is NP-hard to find (it is the scheduling
/// of jobs on identical machines), so this is a local search: the fullest master exchanges slots with an emptier one
/// for as long as that helps. A plan for evenly spread data stays as it is.
/// </summary>
internal sealed class FillBalancer
{
    /// <summary>The number of emptier masters that a master tries.</summary>
    private const int MaxPartners = 8;

    /// <summary>The limit of the search, for each master. It usually ends after a few steps.</summary>
    private const int MaxStepsPerMaster = 50;

    /// <summary>Masters count as even if they differ by less than the mean fill divided by this number.</summary>
    private const int SlackParts = 50;

    /// <summary>
    /// Slots with less than the mean bytes of a slot divided by this number don't change the counts. They would hardly
    /// even out the fill, and would take their future keys and their traffic to one master.
    /// </summary>
    private const int SlotPriceParts = 16;

    private readonly ImmutableArray<PlannedMaster> _planned;
    private readonly SlotBalance _balance;
    private readonly FillState _state;
    private readonly int[] _masters;
    private readonly long _bytes;
    private readonly long _weights;
    private readonly long _slack;

    private FillBalancer(RebalanceInput input, FillState state)
    {
        _planned = input.PlannedMasters;
        _balance = input.Request.Balance;
        _state = state;
        _masters = [.. Enumerable.Range(0, _planned.Length).Where(master => _planned[master].Weight > 0)];
        _bytes = _masters.Sum(state.FillOf);
        _weights = _masters.Sum(master => (long)_planned[master].Weight);
        // With hundreds of shards, a single slot more or less is already more than the usual slack.
        var twoSlots = 2 * _bytes / SlotRange.SlotCount;
        _slack = Math.Max(_bytes / _masters.Length / SlackParts, Math.Max(twoSlots, RebalanceDefaults.RangePriceBytes));
    }

    /// <summary>Changes the planned owners in <paramref name="state"/>.</summary>
    public static void Improve(RebalanceInput input, FillState state) => new FillBalancer(input, state).Search();

    private void Search()
    {
        var stuck = new HashSet<int>();
        var hasImproved = false;
        for (var step = 0; step < MaxStepsPerMaster * _masters.Length; step++)
        {
            // The sort is stable, so equal masters are taken in the order of their shards.
            var emptiestFirst = _masters.OrderBy(master => _state.FillOf(master) / _planned[master].Weight).ToList();
            var fullest = emptiestFirst.FindLastIndex(master => !stuck.Contains(master));
            if (fullest >= 0 && Gap(emptiestFirst[fullest], emptiestFirst[0]) > _slack)
            {
                var fuller = emptiestFirst[fullest];
                if (emptiestFirst.Take(Math.Min(fullest, MaxPartners)).Any(emptier => TryExchange(fuller, emptier)))
                    hasImproved = true;
                else
                    stuck.Add(fuller);
                continue;
            }

            // The exchanges of other masters may have opened a way for those that were stuck.
            if (!hasImproved || stuck.Count == 0)
                return;
            stuck.Clear();
            hasImproved = false;
        }
    }

    private bool TryExchange(int fuller, int emptier)
    {
        var gap = Gap(fuller, emptier);
        if (gap <= _slack)
            return false;

        // Bringing one of the two exactly to its share needs the fewest moves.
        var toShare = Math.Min(Excess(fuller), -Excess(emptier));
        var wanted = toShare > _slack ? Math.Min(toShare, gap / 2) : gap / 2;
        var slotPrice = _bytes / SlotRange.SlotCount / SlotPriceParts;
        var exchange = new FillExchange(_state, fuller, emptier, gap, wanted, _slack, slotPrice);
        return _balance == SlotBalance.Bytes
            ? exchange.TryWithAnyCounts()
            : exchange.TryWithEqualCounts(_planned[fuller].Owned.Where(slot => _state.Owners[slot] != fuller));
    }

    /// <summary>The bytes that a master has above its share by weight; negative if it has fewer.</summary>
    private long Excess(int master) =>
        _state.FillOf(master) - (long)((Int128)_bytes * _planned[master].Weight / _weights);

    /// <summary>Twice the bytes that make two masters even for their weights.</summary>
    private long Gap(int fuller, int emptier)
    {
        Int128 fullerWeight = _planned[fuller].Weight;
        Int128 emptierWeight = _planned[emptier].Weight;
        var difference = (_state.FillOf(fuller) * emptierWeight) - (_state.FillOf(emptier) * fullerWeight);
        return (long)(2 * difference / (fullerWeight + emptierWeight));
    }
}
