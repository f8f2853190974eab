using System.Text.RegularExpressions;

namespace RedisInfra.Runner.Testing;

/// <summary>Reads the output of <c>dotnet test</c>, and prints each failure at once and the counts at times.</summary>
internal sealed partial class TestProgress(Suite suite, Action<string> print, TimeProvider time)
{
    private const int MaxLinesOfFailure = 40;
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(30);

    private readonly long _startedAt = time.GetTimestamp();
    private readonly List<TestOutcome> _outcomes = [];
    private TimeSpan _nextReport = s_interval;
    private int _linesToPrint;

    public void Read(string line)
    {
        var result = ResultLine().Match(line);
        if (result.Success)
            Count(Enum.Parse<TestOutcome>(result.Groups["outcome"].Value), result.Groups["name"].Value);

        // xUnit's own lines repeat the failure.
        if (_linesToPrint > 0 && line.Length > 0 && !line.StartsWith("[xUnit.net", StringComparison.Ordinal))
        {
            _linesToPrint--;
            print(line);
        }
    }

    private void Count(TestOutcome outcome, string name)
    {
        _outcomes.Add(outcome);
        _linesToPrint = outcome == TestOutcome.Failed ? MaxLinesOfFailure : 0;

        var elapsed = time.GetElapsedTime(_startedAt);
        if (elapsed < _nextReport)
            return;

        _nextReport = elapsed + s_interval;
        var counts = TestCounts.Count(_outcomes);
        print($"  {suite.Name} after {TestReport.Format(elapsed)}: {counts}; latest: {TestResult.ClassOf(name)}");
    }

    [GeneratedRegex(@"^  (?<outcome>Passed|Failed|Skipped) (?<name>\w+\.[\w.]+)")]
    private static partial Regex ResultLine();
}
