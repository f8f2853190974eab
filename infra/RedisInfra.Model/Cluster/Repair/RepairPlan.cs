using System.Collections.Immutable;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Repair;

/// <summary>The problems of a cluster: those to repair now, and those that need a person.</summary>
/// <param name="Steps">The steps that are safe now. Observe again afterwards: more may have become certain.</param>
/// <param name="UnrepairedProblems">Problems that aren't repaired: why, and what to do about them.</param>
/// <param name="Waiting">The problem that still settles by itself, as a clause; null if there is none.</param>
public sealed record RepairPlan(
    ImmutableArray<RepairStep> Steps, ImmutableArray<Diagnostic> UnrepairedProblems, string? Waiting)
{
    /// <summary>Whether there is no problem left.</summary>
    public bool IsSound =>
        Steps.IsEmpty && Waiting is null && UnrepairedProblems.All(finding => finding.Severity != Severity.Error);
}
