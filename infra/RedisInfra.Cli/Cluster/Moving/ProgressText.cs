using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Cluster.Moving;

/// <summary>The progress of a move, on one line.</summary>
internal static class ProgressText
{
    public static string Format(MoveProgress progress)
    {
        var keys = progress.KeysTotal == 0 && progress.KeysDone == 0
            ? ""
            : $", {Amounts.Count(progress.KeysDone)} of "
                + $"{Amounts.Count(Math.Max(progress.KeysDone, progress.KeysTotal))} keys, "
                + $"{Amounts.Bytes(progress.BytesDone)}, {Amounts.Count((long)progress.KeysPerSecond)} keys/s";
        var end = progress.IsPaused ? ", paused" : progress.Left is { } left ? $", {Amounts.Time(left)} left" : "";
        return $"{Amounts.Count(progress.SlotsDone)} of {Amounts.Count(progress.SlotsTotal)} slots{keys}{end}";
    }
}
