using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing.Reports;

/// <summary>A finding in the JSON of a cluster command.</summary>
/// <param name="Code">RI and four digits.</param>
/// <param name="Severity">info, warning or error.</param>
/// <param name="Where">The place.</param>
/// <param name="Text">What is wrong.</param>
/// <param name="Cause">The reason.</param>
/// <param name="Remedy">How to fix it.</param>
public sealed record FindingItem(string Code, string Severity, string Where, string Text, string Cause, string Remedy)
{
    /// <summary>Converts a finding.</summary>
    public static FindingItem From(Diagnostic finding) => new(
        finding.Code, finding.Severity.ToString().ToLowerInvariant(),
        finding.Where, finding.Text, finding.Cause, finding.Remedy);
}
