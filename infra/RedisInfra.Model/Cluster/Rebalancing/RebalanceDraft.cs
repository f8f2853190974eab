using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>The moves that would balance the shards, before the checks whether they are allowed.</summary>
internal sealed record RebalanceDraft(RebalanceInput Input, ClusterLoad Load, OwnerChoice Choice)
{
    public required MigrationMethod Method { get; init; }

    public required ImmutableArray<SlotMove> Moves { get; init; }

    public required ImmutableArray<ShardFill> Fill { get; init; }

    public SlotQuotas Quotas => Choice.Quotas;

    public IReadOnlyList<int> Owners => Choice.Owners;

    public static RebalanceDraft Create(RebalanceInput input, ClusterLoad load)
    {
        var method = MethodRules.Choose(input);
        var today = new SlotMap(input.PlannedMasters);
        var choice = OwnerChoice.Make(input, load, today, KeySizeRules.Costs(input, load, method));
        var fill = ShardFill.Of(input, load, choice.Owners);
        return new RebalanceDraft(input, load, choice)
        {
            Method = method,
            Fill = fill,
            Moves = [.. MoveOrder.Sort(MovesOf(input, load, today, choice.Owners, fill))],
        };
    }

    public PlannedMaster OwnerOf(int slot) => Input.PlannedMasters[Owners[slot]];

    /// <summary>Number of slots that a master has above its quota; negative if it needs more.</summary>
    public int Spare(int master) => Input.PlannedMasters[master].Owned.Count - Quotas.Counts[master]
        - (Quotas.Undecided.Contains(master) ? 1 : 0);

    public ImmutableArray<Diagnostic> Refusals() =>
    [
        .. QuotaRules.Refusals(this), .. MoveMemoryRules.Refusals(this), .. KeySizeRules.Refusals(this),
        .. FunctionRules.Refusals(this), .. MethodRules.Refusals(this),
    ];

    public RebalanceResult.Balanced ToBalanced() =>
        new() { Target = Target(), Fill = Fill, Warnings = [.. FillRules.Warnings(this)] };

    public RebalancePlan ToPlan() => new(
        Moves, FunctionRules.Copies(this), Method,
        [.. KeySizeRules.Warnings(this), .. MoveMemoryRules.Warnings(this),
            .. FillRules.Warnings(this), .. ShardRules.Warnings(this)])
    {
        KeepRole = RoleKeepers.Find(Input, Input.PlannedMasters
            .Where((_, i) => Quotas.Counts[i] == 0).Select(master => master.Member)),
        Target = Target(),
        Fill = Fill,
    };

    private SlotTarget Target()
    {
        var planned = Input.PlannedMasters;
        var after = Enumerable.Range(0, SlotRange.SlotCount).ToLookup(slot => OwnerOf(slot).ShardNumber);
        var before = planned.ToLookup(master => master.ShardNumber, master => master.Owned);
        return new SlotTarget([.. Input.Request.Desired.Shards.Select(shard => SlotSet.FromSlots(after[shard.Index]))])
        {
            Before = [.. Enumerable.Range(0, planned.Max(master => master.ShardNumber) + 1)
                .Select(shard => before[shard].Aggregate(SlotSet.Empty, (sum, slots) => sum.Union(slots)))],
            Masters = [.. planned.Where(master => !master.Owned.IsEmpty).Select(master => master.View!.Self.Id)],
        };
    }

    private static List<SlotMove> MovesOf(
        RebalanceInput input, ClusterLoad load, SlotMap today, IReadOnlyList<int> owners,
        ImmutableArray<ShardFill> fill)
    {
        var pairs = Enumerable.Range(0, SlotRange.SlotCount).Where(slot => owners[slot] != today[slot])
            .GroupBy(slot => (From: today[slot], To: owners[slot]));
        var moves = new List<SlotMove>();
        foreach (var pair in pairs)
        {
            var from = input.PlannedMasters[pair.Key.From];
            var destination = input.PlannedMasters[pair.Key.To];
            var slots = SlotSet.FromSlots(pair);
            var data = load.LoadOf(slots);
            var reason = ReasonFor(input.Request.Balance, fill[pair.Key.From], fill[pair.Key.To]);
            moves.Add(new SlotMove(from.Member, destination.Member, slots, data.Keys, data.Bytes, reason));
        }
        return moves;
    }

    private static string ReasonFor(SlotBalance balance, ShardFill source, ShardFill destination)
    {
        if (source.SlotsAfter == 0)
            return "empties the source";
        if (destination.SlotsBefore == 0)
            return "fills the new shard";
        var evensCounts = source.SlotsAfter < source.SlotsBefore && destination.SlotsAfter > destination.SlotsBefore;
        return balance == SlotBalance.Slots && evensCounts ? "evens out the slots" : "evens out the data";
    }
}
