namespace RedisInfra.Bench.Slots;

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
    private const double P99Goal = 1.5, LongestGoal = 2;

    /// <summary>The medians of time, p99 and longest wait with their ratios.</summary>
    /// <param name="timeGoal">The highest ratio of the times that meets the goal.</param>
    public string[] Cells(double timeGoal) =>
    [
        Cell(sample => sample.Elapsed.TotalSeconds, timeGoal),
        Cell(sample => sample.P99.TotalMilliseconds, P99Goal),
        Cell(sample => sample.Longest.TotalMilliseconds, LongestGoal),
    ];

    private string Cell(Func<Sample, double> figure, double goal)
    {
        var (ours, theirs) = (Median(Ours), Median(Theirs));
        var verdict = ours / theirs <= goal ? "meets" : "MISSES";
        return theirs == 0 ? "" : $"{ours:0.0#} / {theirs:0.0#} = {ours / theirs:0.00} ({verdict} {goal:0.##})";

        double Median(List<Sample> samples) => samples.Select(figure).Order().ElementAt(samples.Count / 2);
    }
}
