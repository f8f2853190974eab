using RedisInfra.Admin.Cluster.Removal;
using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Model.Cluster.Rebalancing.Reports;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Cluster.View;

/// <summary>Shows how members leave, to people and to programs.</summary>
internal static class DrainView
{
    public static void Show(CommandOutput output, DrainPlan plan, RemovalRequest request)
    {
        if (output.IsJson)
            return;

        foreach (var line in DrainFormatter.Lines(plan, request))
            output.Console.WriteLine(line);
    }

    public static void Show(CommandOutput output, DrainOutcome outcome)
    {
        var totals = outcome.Totals;
        var amount = PlanFormatter.Amount(totals.Slots, totals.Keys, totals.Bytes);
        var steps = DrainFormatter.Summary(outcome.Done);
        output.Report($"left in {Amounts.Time(outcome.Elapsed)}: {amount} moved, {steps}");
        foreach (var member in outcome.Unreached)
        {
            output.Report($"{member.Name} doesn't answer. Don't start it in this network again as it is, because its "
                + $"disk still has the old node. {DestructiveAdvice.ResetMember(member.Name, Evidence.None)}");
        }
    }

    public static object Document(DrainPlan plan, RemovalRequest request) => new
    {
        Leaving = request.Leaving.Select(member => member.Name),
        Steps = plan.Removal is RemovalResult.Steps steps ? steps.Items.Select(DrainFormatter.Step) : [],
        plan.Fingerprint,
        Moves = PlanDocument.From(plan.Moves),
    };

    public static object Document(DrainOutcome outcome) => new
    {
        outcome.Totals.Slots,
        outcome.Totals.Keys,
        outcome.Totals.Bytes,
        Seconds = Math.Round(outcome.Elapsed.TotalSeconds, 3),
        Steps = outcome.Done.Select(DrainFormatter.Step),
        Unreached = outcome.Unreached.Select(member => member.Name),
        Moves = outcome.Moves.Select(MoveItem.Create),
    };
}
