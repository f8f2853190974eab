using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>A plan for moving slots: functions are copied first, then slots are moved.</summary>
/// <param name="Moves">The moves, in the order in which they start; one for each pair of members.</param>
/// <param name="FunctionCopies">Masters that lack functions of the others, and a member to copy them from.</param>
/// <param name="Method">The method for moving slots.</param>
/// <param name="Warnings">Findings that don't prevent the plan.</param>
public sealed record RebalancePlan(
    ImmutableArray<SlotMove> Moves, ImmutableArray<FunctionCopy> FunctionCopies, MigrationMethod Method,
    ImmutableArray<Diagnostic> Warnings)
{
    /// <summary>
    /// Members that need cluster-allow-replica-migration no while the plan runs: otherwise masters that give up their
    /// last slot, and their replicas, would become replicas of the new owner. Members that already have no are left
    /// out.
    /// </summary>
    public ImmutableArray<Member> KeepRole { get; init; } = [];

    /// <summary>The owners of the slots afterwards.</summary>
    public SlotTarget? Target { get; init; }

    /// <summary>The data of each shard before and after.</summary>
    public ImmutableArray<ShardFill> Fill { get; init; } = [];

    /// <summary>Number of slots to move.</summary>
    public int Slots => Moves.Sum(move => move.Slots.Count);

    /// <summary>Number of keys to move.</summary>
    public long Keys => Moves.Sum(move => move.Keys);

    /// <summary>Number of bytes to move.</summary>
    public long Bytes => Moves.Sum(move => move.Bytes);

    /// <summary>
    /// The moves that may run together: no master is a source in one of them and a destination in another. A
    /// destination takes a new config epoch, with which it could claim a slot back that it is giving away (hazard 8).
    /// Moves to masters that give nothing come first, so that the other masters have made room before they receive.
    /// </summary>
    public ImmutableArray<SlotMove> FirstStage()
    {
        var givers = Moves.Select(move => move.From).ToHashSet();
        var sources = new HashSet<Member>();
        var destinations = new HashSet<Member>();
        var stage = ImmutableArray.CreateBuilder<SlotMove>();
        foreach (var move in Moves.OrderBy(move => givers.Contains(move.To)))
        {
            if (destinations.Contains(move.From) || sources.Contains(move.To))
                continue;
            sources.Add(move.From);
            destinations.Add(move.To);
            stage.Add(move);
        }

        return stage.ToImmutable();
    }
}

/// <summary>
/// A copy of functions to a master before it gets slots: moving slots doesn't copy them (redis #11780).
/// </summary>
/// <param name="From">The member that has them.</param>
/// <param name="To">The member that lacks them.</param>
public sealed record FunctionCopy(Member From, Member To);
