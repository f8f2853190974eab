using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Model.Twemproxy.Ring.Reports;

/// <summary>The texts for a ring's plan, common to all formats.</summary>
public static class RingPlanFormatter
{
    /// <summary>The text for a change that moves nothing.</summary>
    public const string Same = "same: both rings place every key at the same server, nothing needs to move";

    /// <summary>The numbers of a plan, on one line.</summary>
    public static string Summary(RingPlan plan)
    {
        var hashes = $"{RingWarnings.Percent(plan.Share)} of all hashes";
        var moves = Amounts.Count(plan.Moves.Length, "move");
        return plan.TotalKeys is { } total
            ? $"{Amounts.Count(plan.Keys)} of {Amounts.Count(total, "key")} ({hashes}) would move, "
                + $"about {Amounts.Bytes(plan.Bytes)}, in {moves}"
            : $"{hashes} would move, in {moves}; keys weren't counted";
    }
}
