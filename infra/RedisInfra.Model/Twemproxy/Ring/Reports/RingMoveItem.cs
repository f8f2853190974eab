namespace RedisInfra.Model.Twemproxy.Ring.Reports;

/// <summary>A move in a <see cref="RingPlanDocument"/>.</summary>
/// <param name="From">The name of the source.</param>
/// <param name="To">The name of the destination.</param>
/// <param name="Share">The share of all hashes, up to 1.</param>
/// <param name="Keys">Number of keys; null if not counted.</param>
/// <param name="Bytes">Estimated number of bytes; null if not counted.</param>
/// <param name="Reason">The reason.</param>
public sealed record RingMoveItem(string From, string To, double Share, long? Keys, long? Bytes, string Reason)
{
    /// <summary>Converts a move.</summary>
    public static RingMoveItem Of(RingMove move, bool isCounted) => new(move.From.Name, move.To.Name,
        Math.Round(move.Share, 6), isCounted ? move.Keys : null, isCounted ? move.Bytes : null, move.Reason);
}
