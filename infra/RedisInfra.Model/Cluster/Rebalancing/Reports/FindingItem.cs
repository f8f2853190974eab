using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing.Reports;

/// <summary>A finding in a <see cref="PlanDocument"/>.</summary>
/// <param name="Code">RI and four digits.</param>
/// <param name="Severity">info, warning or error.</param>
/// <param name="Where">The place.</param>
/// <param name="What">What is wrong.</param>
/// <param name="Why">The reason.</param>
/// <param name="Fix">How to fix it.</param>
public sealed record FindingItem(string Code, string Severity, string Where, string What, string Why, string Fix)
{
    /// <summary>Converts a finding.</summary>
    public static FindingItem From(Diagnostic finding) => new(
        finding.Code, finding.Severity.ToString().ToLowerInvariant(),
        finding.Where, finding.Text, finding.Cause, finding.Remedy);
}
