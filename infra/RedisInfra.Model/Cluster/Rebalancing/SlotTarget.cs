using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>
/// The owners of all slots at the end of a plan. Two samples of the same data differ, and so would two plans. So a plan
/// that was shown is carried out by its target, which also survives failovers and interruptions.
/// </summary>
/// <param name="After">The slots of each shard that stays, by the shard's number.</param>
public sealed record SlotTarget(ImmutableArray<SlotSet> After)
{
    private const char PartSeparator = '|';
    private const char ItemSeparator = ';';

    /// <summary>The slots of each shard when the plan was made; empty if any cluster may follow the target.</summary>
    public ImmutableArray<SlotSet> Before { get; init; } = [];

    /// <summary>The masters when the plan was made. They tell the cluster from another; empty for any.</summary>
    public ImmutableArray<NodeId> Masters { get; init; } = [];

    /// <summary>Reads what <see cref="ToString"/> has written.</summary>
    /// <exception cref="FormatException">It is something else, or not every slot has exactly one owner.</exception>
    public static SlotTarget Parse(string text)
    {
        if (text.Split(PartSeparator) is not [var masters, var before, var after])
            throw new FormatException("The plan doesn't have three parts.");
        var target = new SlotTarget([.. after.Split(ItemSeparator).Select(SlotSet.Parse)])
        {
            Before = [.. before.Split(ItemSeparator).Select(SlotSet.Parse)],
            Masters = [.. masters.Split(ItemSeparator).Select(NodeId.Parse)],
        };
        var owned = SlotSet.FromRanges(target.After.SelectMany(slots => slots.Ranges));
        if (!owned.Equals(SlotSet.All) || target.After.Sum(slots => slots.Count) != SlotRange.SlotCount)
            throw new FormatException("The plan doesn't give each slot to one shard.");
        return target;
    }

    /// <summary>Whether a slot isn't at its final owner yet.</summary>
    public bool HasMovesLeft(IEnumerable<(int Shard, SlotSet Slots)> owners) =>
        owners.Any(owner => !owner.Slots.Except(SlotsOf(After, owner.Shard)).IsEmpty);

    /// <summary>
    /// The refusal to follow this target; null if each slot is where the plan has found it, or where the plan puts it.
    /// </summary>
    /// <param name="where">The cluster, for messages.</param>
    /// <param name="shards">The number of shards that stay.</param>
    /// <param name="owners">The present slots of each shard.</param>
    /// <param name="known">The ids of the present members.</param>
    public Diagnostic? RefusalFor(
        string where, int shards, IEnumerable<(int Shard, SlotSet Slots)> owners, IEnumerable<NodeId> known)
    {
        if (After.Length != shards)
            return ServerErrors.PlanOutdated.At(where, $"The plan is for {After.Length} shards, not for {shards}.");
        if (Before.IsEmpty)
            return null;
        if (!Masters.IsEmpty && !known.Intersect(Masters).Any())
            return ServerErrors.PlanOutdated.At(where, "The plan was made for another cluster with this name.");

        foreach (var (shard, slots) in owners)
        {
            var unexpected = slots.Except(SlotsOf(Before, shard)).Except(SlotsOf(After, shard));
            if (unexpected.IsEmpty)
                continue;
            var ranges = Amounts.List(unexpected.Ranges.Select(range => $"{range}"));
            return ServerErrors.PlanOutdated.At(
                where, $"Shard {shard} owns the slots {ranges}, which it didn't own when the plan was shown.");
        }

        return null;
    }

    /// <summary>The target on one line: "ids|slots before|slots after".</summary>
    public override string ToString() => string.Join(
        PartSeparator,
        string.Join(ItemSeparator, Masters), string.Join(ItemSeparator, Before), string.Join(ItemSeparator, After));

    private static SlotSet SlotsOf(ImmutableArray<SlotSet> shards, int shard) =>
        shard < shards.Length ? shards[shard] : SlotSet.Empty;
}
