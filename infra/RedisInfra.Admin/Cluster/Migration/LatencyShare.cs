namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// The fraction of its full speed that a move may use to keep clients' latency within a limit. The fraction is halved
/// whenever the limit is exceeded, and rises slowly again. Pure.
/// </summary>
internal sealed class LatencyShare
{
    /// <summary>The smallest share: a limit that can't be kept slows the move down but doesn't stop it.</summary>
    public const double Least = 1.0 / 16;

    private const double RecoveryFactor = 1.03;

    /// <summary>From <see cref="Least"/> to 1.</summary>
    public double Value { get; private set; } = 1;

    /// <summary>Adapts the share to the latency measured since the last call.</summary>
    public void Seen(TimeSpan worst, TimeSpan limit) =>
        Value = worst > limit ? Math.Max(Least, Value / 2) : Math.Min(1, Value * RecoveryFactor);

    /// <summary>The pause after work of this duration, so that work takes up its share of the time.</summary>
    public TimeSpan Rest(TimeSpan took) => took * ((1 / Value) - 1);
}
