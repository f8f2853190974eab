namespace RedisInfra.Bench.Cluster;

/// <summary>How long forming a cluster took, until every node agreed and every replica followed its master.</summary>
/// <param name="Nodes">How many nodes, half of them masters.</param>
/// <param name="Ours">Our times, a round each.</param>
/// <param name="RedisCli">redis-cli's times, a round each.</param>
public sealed record ClusterCreateResult(int Nodes, IReadOnlyList<TimeSpan> Ours, IReadOnlyList<TimeSpan> RedisCli)
{
    /// <summary>How many times faster ours is: the ratio of the medians.</summary>
    public double Ratio => Median(RedisCli) / Median(Ours);

    /// <summary>"6 nodes: ours 0.61 s, redis-cli 5.12 s, ratio 8.4".</summary>
    public override string ToString() => FormattableString.Invariant(
        $"{Nodes} nodes: ours {Median(Ours):0.00} s, redis-cli {Median(RedisCli):0.00} s (medians), ratio {Ratio:0.0}");

    private static double Median(IReadOnlyList<TimeSpan> times) =>
        times.Order().ElementAt(times.Count / 2).TotalSeconds;
}
