using System.Globalization;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Cluster;

/// <summary>The progress of a move, on one line.</summary>
internal static class MoveLine
{
    /// <summary>The numbers of moved slots and keys, as the end of a sentence; empty if nothing was moved.</summary>
    public static string Format(RebalanceOutcome? outcome)
    {
        if (outcome is null || outcome.Moves.IsEmpty)
            return "";
        var totals = outcome.Totals;
        return $"; {Amounts.Count(totals.Slots, "slot")} with {Amounts.Count(totals.Keys, "key")} moved in "
            + Amounts.Time(outcome.Elapsed);
    }

    /// <summary>Options for a move that reports its progress.</summary>
    public static MoveOptions Options(EngineLog log, Change<ClusterInputs> change, AgentCaller? callAgent) => new()
    {
        CallAgent = callAgent,
        Notify = text => log.InfoAsync(change.Urn, text),
        Timeout = change.TimeoutOr(new MoveOptions().Timeout),
        Report = line => log.Progress(change.Urn, line),
        Progress = ProgressPace.Throttle<MoveProgress>(progress => log.Progress(change.Urn, Format(progress))),
    };

    private static string Format(MoveProgress progress)
    {
        var left = progress.Left is { } time ? $", about {Amounts.About(time)} left" : "";
        var rate = progress.KeysPerSecond.ToString("N0", CultureInfo.InvariantCulture);
        return $"moved {Amounts.Count(progress.SlotsDone)} of {Amounts.Count(progress.SlotsTotal, "slot")}, "
            + $"{Amounts.Count(progress.KeysDone, "key")} at {rate} a second{left}";
    }
}
