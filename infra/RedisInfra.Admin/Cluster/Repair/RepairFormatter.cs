using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Repair;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Repair;

/// <summary>Describes repairs.</summary>
public static class RepairFormatter
{
    /// <summary>One step and its reason.</summary>
    public static string Step(RepairStep step) => step switch
    {
        RepairStep.Meet meet => $"{meet.At.Name} meets {meet.Other.Name}: {meet.Reason}",
        RepairStep.FinishOpenSlots open => OpenSlots(open),
        RepairStep.AllowReplicaMigration allow =>
            $"{allow.Member.Name} gets cluster-allow-replica-migration yes again, which a killed run set to no",
        RepairStep.Replicate follow => $"{follow.Replica.Name} follows {follow.Master.Name}: {follow.Reason}",
        _ => throw new InvalidOperationException($"bug in RedisInfra: {step.GetType().Name} has no words"),
    };

    /// <summary>The lines of a plan: steps, remaining problems, and what may settle by itself.</summary>
    public static ImmutableArray<string> Lines(RepairPlan plan)
    {
        var lines = new List<string>();
        if (plan.IsSound)
            lines.Add("nothing to repair");
        lines.AddRange(plan.Steps.Select(step => $"do: {Step(step)}"));
        lines.AddRange(Left(plan.UnrepairedProblems));
        if (plan.Waiting is { } reason)
            lines.Add($"may settle by itself: {reason}");
        return [.. lines];
    }

    /// <summary>The remaining problems, one a line.</summary>
    public static IEnumerable<string> Left(IEnumerable<Diagnostic> left) => left.Select(finding =>
        finding.Severity == Severity.Error ? $"won't do: {finding}" : $"note: {finding}");

    private static string OpenSlots(RepairStep.FinishOpenSlots step)
    {
        var kinds = step.Items.GroupBy(item => item switch
        {
            OpenSlotStep.Finish => "finished",
            OpenSlotStep.Close => "closed",
            _ => "announced",
        });
        var parts = string.Join(", ", kinds.OrderBy(kind => kind.Key, StringComparer.Ordinal).Select(kind =>
            $"{SlotSet.FromSlots(kind.Select(item => item.Slot))} {kind.Key}"));
        return $"open slots of a stopped move: {parts}";
    }
}
