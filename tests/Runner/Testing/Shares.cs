using System.Globalization;

namespace RedisInfra.Runner.Testing;

/// <summary>
/// Divides the tests of a project into shares that each fit into one run. It goes by recorded durations, so every
/// machine finds the same shares.
/// </summary>
/// <param name="lines">The lines of <see cref="File"/>: seconds, a tab, and a test method.</param>
internal sealed class Shares(IEnumerable<string> lines)
{
    public const string File = "durations.tsv";

    /// <summary>The most that the durations of a share add up to, on the lab and with Redis servers.</summary>
    private const int LabSeconds = 11 * 60, RedisSeconds = 5 * 60;

    private readonly SortedDictionary<string, int> _seconds = new(
        lines.Select(line => line.Split('\t'))
            .ToDictionary(words => words[1], words => int.Parse(words[0], CultureInfo.InvariantCulture)),
        StringComparer.Ordinal);

    /// <summary>The shares of these test methods. Those of a class stay together, as far as they fit.</summary>
    public IReadOnlyList<IReadOnlyList<string>> Of(string project, IEnumerable<string> methods)
    {
        var (unknown, most) = project == TestGroup.KubernetesProject ? (60, LabSeconds) : (5, RedisSeconds);
        List<List<string>> shares = [[]];
        var sum = 0;
        foreach (var method in methods.Order(StringComparer.Ordinal))
        {
            var seconds = _seconds.GetValueOrDefault(method, unknown);
            if (sum > 0 && sum + seconds > most)
            {
                shares.Add([]);
                sum = 0;
            }

            shares[^1].Add(method);
            sum += seconds;
        }

        return shares;
    }

    /// <summary>The lines of the file, with the durations of these tests in the place of older ones.</summary>
    public IEnumerable<string> With(IEnumerable<TestResult> tests)
    {
        var seconds = new SortedDictionary<string, int>(_seconds, StringComparer.Ordinal);
        foreach (var method in tests.GroupBy(test => TestResult.MethodOf(test.Name)))
        {
            if (method.All(test => test.Outcome == TestOutcome.Passed))
                seconds[method.Key] = (int)Math.Ceiling(method.Sum(test => test.Took.TotalSeconds));
        }

        return seconds.Select(pair => string.Create(CultureInfo.InvariantCulture, $"{pair.Value}\t{pair.Key}"));
    }
}
