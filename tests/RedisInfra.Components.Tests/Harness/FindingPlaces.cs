using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Components.Tests.Harness;

internal static class FindingPlaces
{
    /// <summary>The code and the argument of each finding, "RI2003 Shards". Together they identify a rule.</summary>
    public static string[] Places(this IEnumerable<Diagnostic> findings) =>
        [.. findings.Select(finding => $"{finding.Code} {finding.Argument}")];
}
