namespace RedisInfra.Model.Cluster.Rebalancing.Reports;

/// <summary>Estimates how long moves take.</summary>
internal static class MoveEstimate
{
    /// <summary>
    /// The longer of two times: the time of the busiest master, which takes part in one move at a time, and the time of
    /// all moves divided by the number that run in parallel.
    /// </summary>
    public static TimeSpan Duration(IReadOnlyCollection<SlotMove> moves, MoveSpeed speed)
    {
        var busy = new Dictionary<string, TimeSpan>(StringComparer.Ordinal);
        var total = TimeSpan.Zero;
        foreach (var move in moves)
        {
            var time = Duration(move, speed);
            total += time;
            busy[move.From.Name] = busy.GetValueOrDefault(move.From.Name) + time;
            busy[move.To.Name] = busy.GetValueOrDefault(move.To.Name) + time;
        }
        var longest = busy.Values.DefaultIfEmpty(TimeSpan.Zero).Max();
        var shared = total / Math.Max(1, speed.AtOnce);
        return longest > shared ? longest : shared;
    }

    private static TimeSpan Duration(SlotMove move, MoveSpeed speed) =>
        speed.PerMove + speed.PerSlot * move.Slots.Count + Part(move.Keys, speed.KeysPerSecond)
            + Part(move.Bytes, speed.BytesPerSecond);

    private static TimeSpan Part(long amount, long perSecond) => TimeSpan.FromSeconds((double)amount / perSecond);
}
