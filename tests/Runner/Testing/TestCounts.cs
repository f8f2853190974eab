namespace RedisInfra.Runner.Testing;

/// <summary>How many tests passed, failed and were skipped.</summary>
internal readonly record struct TestCounts(int Passed, int Failed, int Skipped)
{
    public static TestCounts Count(IEnumerable<TestResult> tests) => Count(tests.Select(test => test.Outcome));

    public static TestCounts Count(IEnumerable<TestOutcome> outcomes)
    {
        var counts = outcomes.CountBy(outcome => outcome).ToDictionary();
        return new(
            counts.GetValueOrDefault(TestOutcome.Passed), counts.GetValueOrDefault(TestOutcome.Failed),
            counts.GetValueOrDefault(TestOutcome.Skipped));
    }

    public override string ToString() => $"{Passed} passed, {Failed} failed, {Skipped} skipped";
}
