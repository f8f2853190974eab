using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>The result of planning a formation: one of the five below, never null.</summary>
public abstract record FormationResult
{
    private FormationResult()
    {
    }

    /// <summary>The declared cluster exists and matches a new one; there is nothing to do.</summary>
    public sealed record Formed : FormationResult;

    /// <summary>The declared cluster exists, with differences from a new one that need no action now.</summary>
    /// <param name="Differences">The differences; none is an error.</param>
    public sealed record Adopt(ImmutableArray<Diagnostic> Differences) : FormationResult;

    /// <summary>Steps that form the cluster, or finish an interrupted run.</summary>
    /// <param name="Items">The steps, by phase.</param>
    /// <param name="IsResumed">Whether an earlier run was interrupted.</param>
    public sealed record Steps(ImmutableArray<FormationStep> Items, bool IsResumed) : FormationResult
    {
        /// <summary>Masters of shards that join an existing cluster; they own no slots yet.</summary>
        public ImmutableArray<Member> NewMasters { get; init; } = [];
    }

    /// <summary>Nothing can be decided or done yet; ask again.</summary>
    /// <param name="Reason">What must happen first.</param>
    public sealed record NotReady(string Reason) : FormationResult;

    /// <summary>Refused: forming would change data or another cluster. Waiting doesn't help.</summary>
    /// <param name="Diagnostics">Every reason.</param>
    public sealed record Refused(ImmutableArray<Diagnostic> Diagnostics) : FormationResult;
}
