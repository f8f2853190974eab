using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>The result of planning moves of slots: one of the five below, never null.</summary>
public abstract record RebalanceResult
{
    private RebalanceResult()
    {
    }

    /// <summary>The owners of the slots after this result is carried out; null if that isn't known yet.</summary>
    public SlotTarget? FindTarget() => this switch
    {
        Steps steps => steps.Plan.Target,
        Balanced balanced => balanced.Target,
        _ => null,
    };

    /// <summary>Every shard owns its part, and leaving members own nothing.</summary>
    public sealed record Balanced : RebalanceResult
    {
        /// <summary>The present owners; null if the slots weren't looked at.</summary>
        public SlotTarget? Target { get; init; }

        /// <summary>The data of each shard.</summary>
        public ImmutableArray<ShardFill> Fill { get; init; } = [];

        /// <summary>What keeps the fill uneven.</summary>
        public ImmutableArray<Diagnostic> Warnings { get; init; } = [];
    }

    /// <summary>Slots must move.</summary>
    public sealed record Steps(RebalancePlan Plan) : RebalanceResult;

    /// <summary>A stopped move must be finished or closed first; then a new plan is made.</summary>
    /// <param name="Items">The step for each open slot, derived from the nodes' state.</param>
    public sealed record Resume(ImmutableArray<OpenSlotStep> Items) : RebalanceResult
    {
        /// <summary>Like <see cref="RebalancePlan.KeepRole"/>, for the slots that are finished.</summary>
        public ImmutableArray<Member> KeepRole { get; init; } = [];
    }

    /// <summary>Nothing can be decided or done yet; ask again.</summary>
    /// <param name="Reason">What must happen first.</param>
    public sealed record NotReady(string Reason) : RebalanceResult;

    /// <summary>Refused: it would risk data or can't work. Waiting doesn't help.</summary>
    /// <param name="Diagnostics">Every reason.</param>
    public sealed record Refused(ImmutableArray<Diagnostic> Diagnostics) : RebalanceResult;
}
