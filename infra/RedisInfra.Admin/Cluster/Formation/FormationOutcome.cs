using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Cluster.Formation;

/// <summary>The result of forming a cluster.</summary>
/// <param name="Observed">The last views of all members, which agree.</param>
/// <param name="Done">The finished steps; none if the cluster already existed.</param>
/// <param name="IsResumed">Whether an earlier run was interrupted.</param>
/// <param name="Differences">Differences from a new cluster that aren't errors.</param>
/// <param name="Elapsed">Time from the first observation with all members to their agreement.</param>
public sealed record FormationOutcome(
    ObservedCluster Observed, ImmutableArray<FormationStep> Done, bool IsResumed,
    ImmutableArray<Diagnostic> Differences, TimeSpan Elapsed)
{
    /// <summary>Whether the cluster already existed, so that nothing was formed.</summary>
    public bool IsAdopted => !IsResumed && !Done.Any(step => step is FormationStep.AddSlots or FormationStep.Meet);
}
