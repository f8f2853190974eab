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
        var denied = FormationChecks.Denied(observed, desired);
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
        if (FormationChecks.Unsettled(input) is { } reason)
            return new FormationResult.NotReady(reason);

        // Resetting changes ids, so everything else is planned afterwards.
        var leftovers = FormationLeftovers.Find(input);
        if (leftovers.Count > 0)
            return new FormationResult.Steps([.. leftovers.Select(view => new FormationStep.Reset(view.Member))], true);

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
        var differences = FormationChecks.Differences(input, findings);
        return differences.Length == 0 ? new FormationResult.Formed() : new FormationResult.Adopt(differences);
    }

    private static ImmutableArray<Member> NewMasters(FormationInput input) =>
        [.. input.NewShards.Order().Select(shard => input.Masters[shard].Member)];
}
