namespace RedisInfra.Bench.Cluster;

/// <summary>One measured process.</summary>
/// <param name="Elapsed">From its start to its end.</param>
/// <param name="P99">The client's p99 meanwhile; zero without a client.</param>
/// <param name="Longest">The client's longest wait.</param>
internal sealed record Sample(TimeSpan Elapsed, TimeSpan P99 = default, TimeSpan Longest = default)
{
    public override string ToString() => $"{Elapsed.TotalSeconds:0.00} s, p99 {P99.TotalMilliseconds:0.0} ms, "
        + $"longest {Longest.TotalMilliseconds:0} ms";
}

/// <summary>The runs of ours, and of what it is compared with.</summary>
internal sealed record Comparison(List<Sample> Ours, List<Sample> Theirs)
{
    /// <summary>The medians of time, p99 and longest wait with their ratios.</summary>
    public string[] Cells() =>
    [
        Cell(sample => sample.Elapsed.TotalSeconds),
        Cell(sample => sample.P99.TotalMilliseconds),
        Cell(sample => sample.Longest.TotalMilliseconds),
    ];

    private string Cell(Func<Sample, double> figure)
    {
        var (ours, theirs) = (Median(Ours), Median(Theirs));
        return theirs == 0 ? "" : $"{ours:0.0#} / {theirs:0.0#} = {ours / theirs:0.00}";

        double Median(List<Sample> samples) => samples.Select(figure).Order().ElementAt(samples.Count / 2);
    }
}
