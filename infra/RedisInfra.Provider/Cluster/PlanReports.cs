using Pulumi;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Rebalancing.Reports;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Cluster;

/// <summary>
/// Writes the plans of previews to the folder in the variable REDISINFRA_PLAN_FOLDER, when it is set: as JSON for
/// programs and as Markdown for a pull request.
/// </summary>
internal sealed class PlanReports(string? folder, EngineLog log)
{
    /// <summary>Tells the reader of a shortened plan how to get these files.</summary>
    public const string Hint = "with REDISINFRA_PLAN_FOLDER set, a preview writes all moves to that folder";

    /// <summary>Writes a plan. A preview doesn't fail when the folder can't be written.</summary>
    /// <param name="id">The cluster: its namespace and name.</param>
    /// <param name="kind">"drain" or "topology".</param>
    /// <param name="lines">Text that comes before the moves.</param>
    public async Task WriteAsync(Urn urn, string id, string kind, RebalanceResult plan, string lines)
    {
        if (folder is null)
            return;
        var path = Path.Combine(folder, $"{id.Replace('/', '.')}.{kind}");
        try
        {
            Directory.CreateDirectory(folder);
            await File.WriteAllTextAsync($"{path}.json", PlanDocument.From(plan).ToJson());
            await File.WriteAllTextAsync($"{path}.md", $"### {id}: {kind}\n\n{lines}\n\n{PlanMarkdown.Format(plan)}");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            await log.WarnAsync(urn, $"the plan can't be written to {path}: {exception.Message}");
        }
    }
}
