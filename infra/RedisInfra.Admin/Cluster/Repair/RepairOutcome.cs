using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Repair;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Cluster.Repair;

/// <summary>The result of a repair.</summary>
/// <param name="Done">The finished steps.</param>
/// <param name="Left">Problems that weren't repaired or haven't settled.</param>
/// <param name="Elapsed">Time from the first to the last observation.</param>
public sealed record RepairOutcome(
    ImmutableArray<RepairStep> Done, ImmutableArray<Diagnostic> Left, TimeSpan Elapsed)
{
    /// <summary>Whether no errors are left; there may be warnings.</summary>
    public bool IsSound => Left.All(finding => finding.Severity != Severity.Error);
}
