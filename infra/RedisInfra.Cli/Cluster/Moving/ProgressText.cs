using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Cluster.Moving;

/// <summary>The progress of a move, on one line.</summary>
internal static class ProgressText
{
    public static string Format(MoveProgress progress)
    {
        List<string> parts = [$"{Amounts.Count(progress.SlotsDone)} of {Amounts.Count(progress.SlotsTotal)} slots"];
        if (progress.KeysTotal != 0 || progress.KeysDone != 0)
        {
            var totalKeys = Math.Max(progress.KeysDone, progress.KeysTotal);
            parts.Add($"{Amounts.Count(progress.KeysDone)} of {Amounts.Count(totalKeys)} keys");
            parts.Add(Amounts.Bytes(progress.BytesDone));
            parts.Add($"{Amounts.Count((long)progress.KeysPerSecond)} keys/s");
        }

        if (progress.IsPaused)
            parts.Add("paused");
        else if (progress.Left is { } left)
            parts.Add($"{Amounts.Time(left)} left");
        return string.Join(", ", parts);
    }
}
