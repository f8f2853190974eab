using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Rebalancing.Reports;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Cluster.Removal;

/// <summary>Describes plans for removing members.</summary>
public static class DrainFormatter
{
    /// <summary>Counts steps by kind: "1 switchover, slot migration, 2 resets".</summary>
    public static string Summary(IEnumerable<RemovalStep> steps) =>
        string.Join(", ", steps.GroupBy(step => step.GetType()).Select(same => Count(same.First(), same.Count())));

    /// <summary>The members that leave and those that change their shard.</summary>
    public static string Who(RemovalRequest request)
    {
        var names = Amounts.List(request.Leaving.Select(member => member.Name));
        var leave = names.Length == 0 ? "" : $"{names} leave";
        var change = Changes(request);
        return leave.Length > 0 && change.Length > 0 ? $"{leave}, {change}" : leave + change;
    }

    /// <summary>The members that change their shard: "a-2 moves from shard 0 to 2"; "" if there are none.</summary>
    public static string Changes(RemovalRequest request) => Amounts.List(request.Staying.Members
        .Where(member => request.OldShardsByMember.ContainsKey(member.Name))
        .Select(
            member => $"{member.Name} moves from shard {request.OldShardsByMember[member.Name]} to {member.Shard}"));

    /// <summary>One step, as a clause.</summary>
    public static string Step(RemovalStep step) => step switch
    {
        RemovalStep.Switchover switchover when switchover.Candidates.IsEmpty =>
            $"{switchover.From.Name} switches its shard over",
        RemovalStep.Switchover switchover => $"{switchover.From.Name} switches shard {switchover.From.Shard} over to "
            + string.Join(" or ", switchover.Candidates.Select(member => member.Name)),
        RemovalStep.MoveSlots { Owners.IsEmpty: true } => "open slots are finished",
        RemovalStep.MoveSlots move => $"slots move off {Amounts.List(move.Owners.Select(owner => owner.Name))}",
        RemovalStep.Follow follow => $"{follow.Member.Name} is emptied and follows {follow.Master.Name}",
        RemovalStep.Forget forget => $"{forget.At.Name} forgets {Amounts.Count(forget.Ids.Length, "member")}",
        RemovalStep.Reset reset => $"{reset.Member.Name} is reset and emptied",
        RemovalStep.Retire retire => $"{retire.Member.Name} only redirects clients",
        _ => throw new InvalidOperationException($"bug in RedisInfra: {step.GetType().Name} has no words"),
    };

    /// <summary>The lines of a plan: the steps and moves, or why there are none.</summary>
    /// <param name="details">A clause that says where all moves can be seen, for a plan with many moves.</param>
    public static ImmutableArray<string> Lines(DrainPlan plan, RemovalRequest request, string details = "")
    {
        var leaving = Amounts.List(request.Leaving.Select(member => member.Name));
        var who = Who(request);
        if (!plan.Refusals.IsEmpty)
        {
            return
            [
                $"refused, nothing is changed: {(request.OldShardsByMember.IsEmpty ? $"{leaving} can't leave" : who)}",
                .. Excerpt.Merge(plan.Refusals).Select(finding => $"  {finding}"),
            ];
        }
        switch (plan.Removal)
        {
            case RemovalResult.Gone when request.Leaving.IsEmpty:
                return ["all members are already in their shards"];
            case RemovalResult.Gone { Unreached.IsEmpty: true }:
                return [$"{leaving} have left already"];
            case RemovalResult.Gone gone:
                var unreachable = Amounts.List(gone.Unreached.Select(member => member.Name));
                return [$"{leaving} have left; {unreachable} can't be reached, so the data on their disks stays"];
            case RemovalResult.NotReady wait:
                return [$"{who}; unknown until deployed: {wait.Reason}"];
            case RemovalResult.Steps steps:
                var first = Excerpt.Lines(steps.Items
                    .Where(step => step is RemovalStep.Switchover or RemovalStep.Follow).Select(Step));
                string[] moves = plan.Moves is RebalanceResult.Balanced ? ["no slot moves"]
                    : [.. PlanText.Lines(plan.Moves, details)];
                // A preview's list of effects leaves out the indented lines.
                return
                    [$"{who}: {Summary(steps.Items)}; {moves[0]}", .. first.Select(line => $"  {line}"), .. moves[1..]];
            default: throw new InvalidOperationException($"bug in RedisInfra: {plan.Removal.GetType().Name}");
        }
    }

    private static string Count(RemovalStep kind, int count) => kind switch
    {
        RemovalStep.Switchover => Amounts.Count(count, "switchover"),
        // One such step has any number of moves, which the plan counts.
        RemovalStep.MoveSlots => "slot migration",
        RemovalStep.Follow => $"{Amounts.Count(count, "change")} of master",
        RemovalStep.Forget => $"CLUSTER FORGET on {Amounts.Count(count, "member")}",
        RemovalStep.Retire => $"redirects from {Amounts.Count(count, "leaving member")}",
        _ => Amounts.Count(count, "reset"),
    };
}
