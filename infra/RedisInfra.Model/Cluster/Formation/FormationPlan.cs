using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Formation;

/// <summary>
/// Plans how the declared members become one cluster. Pure: the same views and declaration give the same plan.
/// </summary>
public static class FormationPlan
{
    /// <summary>
    /// Plans the next steps. Continues an interrupted run; adds new, empty members and whole new shards to an existing
    /// cluster; never removes or moves slots, and never changes members with another cluster's data.
    /// </summary>
    /// <param name="observed">One view for each declared member.</param>
    /// <param name="desired">The declaration.</param>
    /// <exception cref="InvalidOperationException">The views don't match the declared members, or a plan broke an
    /// invariant (both are bugs).</exception>
    public static FormationResult Plan(ObservedCluster observed, DesiredCluster desired)
    {
        FormationInvariants.CheckEntry(observed, desired);
        var denied = FormationRules.Denied(observed, desired);
        if (denied.Length > 0)
            return new FormationResult.Refused(denied);
        var unreachable = observed.Unreachable.ToList();
        if (unreachable.Count > 0)
        {
            var reasons = unreachable.Select(
                view => $"{view.Member.Name} {ClusterHealth.Describe(view.Reason)} ({view.Detail})");
            return new FormationResult.NotReady(Amounts.Clauses(reasons));
        }
        var input = FormationInput.Create(observed, desired);
        if (FormationLeftovers.Returns(input).ToImmutableArray() is { IsEmpty: false } returns)
            return new FormationResult.Steps(returns, true);
        if (FormationPredecessors.Inherit(input) is { } loss)
            return loss;
        var refused = FormationRefusals.Find(input);
        if (refused.Length > 0)
            return new FormationResult.Refused(refused);
        if (FormationRules.Unsettled(input) is { } reason)
            return new FormationResult.NotReady(reason);

        // Resetting changes ids, so everything else is planned afterwards.
        var leftovers = FormationLeftovers.Find(input);
        if (leftovers.Count > 0)
            return new FormationResult.Steps([.. leftovers.Select(view => new FormationStep.Reset(view.Member))], true);
        if (StrayReplicas.Resets(observed).ToImmutableArray() is { IsEmpty: false } resets)
            return new FormationResult.Steps(resets, true);

        var steps = FormationStepBuilder.Build(input);
        if (steps.Length > 0)
        {
            FormationInvariants.CheckExit(input, steps);
            return new FormationResult.Steps(steps, input.IsResumed) { NewMasters = NewMasters(input) };
        }
        var findings = ClusterHealth.Check(observed, allowsEmptyShards: true);
        var errors = findings.Where(finding => finding.Severity == Severity.Error).ToList();
        if (errors.Count > 0)
            return new FormationResult.NotReady(Amounts.Clauses(errors.Select(error => $"{error}")));
        var differences = FormationRules.Differences(input, findings);
        return differences.Length == 0 ? new FormationResult.Formed() : new FormationResult.Adopt(differences);
    }

    private static ImmutableArray<Member> NewMasters(FormationInput input) =>
        [.. input.NewShards.Order().Select(shard => input.Masters[shard].Member)];
}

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
