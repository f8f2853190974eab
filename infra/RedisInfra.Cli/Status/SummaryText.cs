using RedisInfra.Model.Health;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Status;

/// <summary>The lines of <c>status</c> below the tables.</summary>
internal static class SummaryText
{
    /// <summary>The totals, the endpoints, the context and the namespace of a deployment.</summary>
    public static IEnumerable<string> Lines(DeploymentStatus deployment)
    {
        if (deployment.Totals is { } totals)
        {
            var pods = $"Total: {totals.ReadyPods} of {totals.Pods} pods ready";
            yield return totals.Shards == 0 ? pods : $"{pods}, {DescribeData(totals)}";
        }

        foreach (var endpoint in deployment.Endpoints)
            yield return $"Endpoint: {endpoint}";
        if (deployment.Target is { } target)
            yield return $"{target}";
    }

    /// <summary>One line for each thing that production would need; nothing if no gap is known.</summary>
    public static IEnumerable<string> GapLines(IReadOnlyList<DeploymentStatus> deployments)
    {
        var namesByGap = deployments
            .SelectMany(deployment => deployment.Gaps ?? [], (deployment, gap) => (Gap: gap, deployment.Name))
            .ToLookup(entry => entry.Gap, entry => entry.Name);
        if (namesByGap.Count > 0)
            yield return Docs.Link("Missing for production (docs/how-to/production-checklist.md):");
        foreach (var names in namesByGap)
        {
            var line = $"  {names.Key.Item,-10}  {names.Key.Risk}";
            yield return deployments.Count == 1 ? line : $"{line} ({Amounts.List(names)})";
        }
    }

    private static string DescribeData(DeploymentTotals totals)
    {
        if (totals.CountedShards == 0)
            return "keys and memory unknown";

        var text = $"{Amounts.Count(totals.Keys, "key")}, {Amounts.Bytes(totals.MemoryBytes)}";
        if (totals.MaxMemoryBytes is { } limit)
            text += $" of {Amounts.Bytes(limit)} ({100 * totals.MemoryBytes / limit} %)";
        if (totals.CountedShards < totals.Shards)
            text += $", counting only {totals.CountedShards} of {totals.Shards} shards";
        return text;
    }
}
