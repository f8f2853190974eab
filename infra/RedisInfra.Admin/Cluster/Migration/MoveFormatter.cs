using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Rebalancing.Reports;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>Messages about moves.</summary>
internal static class MoveFormatter
{
    /// <summary>A plan on one line.</summary>
    public static string Plan(RebalancePlan plan) => $"moving {PlanFormatter.Summary(plan)}";

    /// <summary>The reason to stop a move that seems to kill a server.</summary>
    public static MoveTroubleException Killed(string server) => new(
        $"{server} has restarted twice while no slot has moved, so the move may be what kills it. First look for a "
        + "large key (redis-cli --memkeys), or give it more memory", isFinal: true);

    /// <summary>The error for a stopped move: what is done, what remains, and how to continue.</summary>
    public static MoveStoppedException Stopped(
        string cluster, string reason, MoveTally tally, Exception inner, IEnumerable<Diagnostic> possibleLosses)
    {
        var progress = tally.Progress();
        var state = "Nothing was changed.";
        if (tally.IsTouched && progress is not null)
        {
            state = $"{Amounts.Count(progress.SlotsDone, "slot")} and {Amounts.Count(progress.KeysDone, "key")} have "
                + $"moved and stay; {Amounts.Count(progress.SlotsTotal - progress.SlotsDone, "slot")} remain.";
        }

        var stopped = ServerErrors.ChangeStopped.At(
            $"Redis Cluster \"{cluster}\"",
            $"Moving slots stopped. {reason}",
            cause: state,
            remedy: "Running the command again continues from there.");
        return new MoveStoppedException([stopped, .. possibleLosses], inner);
    }
}
