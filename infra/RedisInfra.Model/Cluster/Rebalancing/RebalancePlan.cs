using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>A plan for moving slots: functions are copied first, then slots are moved.</summary>
/// <param name="Moves">The moves, in the order in which they start; one for each pair of members.</param>
/// <param name="FunctionCopies">Masters that lack functions of the others, and a member to copy them from.</param>
/// <param name="Fingerprint">The digest of the topology for which the plan was made:
/// <see cref="ClusterFingerprint"/>.</param>
/// <param name="Method">The method for moving slots.</param>
/// <param name="Warnings">Findings that don't prevent the plan.</param>
public sealed record RebalancePlan(
    ImmutableArray<SlotMove> Moves, ImmutableArray<FunctionCopy> FunctionCopies, string Fingerprint,
    MigrationMethod Method, ImmutableArray<Diagnostic> Warnings)
{
    /// <summary>
    /// Members that need cluster-allow-replica-migration no while the plan runs: otherwise masters that give up their
    /// last slot, and their replicas, would become replicas of the new owner. Members that already have no are left
    /// out.
    /// </summary>
    public ImmutableArray<Member> KeepRole { get; init; } = [];

    /// <summary>Number of slots to move.</summary>
    public int Slots => Moves.Sum(move => move.Slots.Count);

    /// <summary>Number of keys to move.</summary>
    public long Keys => Moves.Sum(move => move.Keys);

    /// <summary>Number of bytes to move.</summary>
    public long Bytes => Moves.Sum(move => move.Bytes);
}
