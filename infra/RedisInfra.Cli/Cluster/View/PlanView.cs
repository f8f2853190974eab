using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Rebalancing.Reports;
using Spectre.Console;

namespace RedisInfra.Cli.Cluster.View;

/// <summary>Shows a plan to people and to programs, in the same words as previews and pull requests.</summary>
internal static class PlanView
{
    public static void Show(CommandOutput output, RebalanceResult result, bool isGentle = false)
    {
        if (output.IsJson)
            return;

        foreach (var line in PlanText.Lines(result, isGentle, "redisinfra cluster plan --json lists all moves"))
            output.Console.WriteLine(line);
    }

    public static PlanDocument Document(RebalanceResult result, bool isGentle = false) =>
        PlanDocument.From(result, isGentle);
}
