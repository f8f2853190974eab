using System.Globalization;
using System.Xml.Linq;

namespace RedisInfra.Runner.Testing;

internal enum TestOutcome
{
    Passed,
    Failed,
    Skipped,
}

/// <summary>How a test ended, and how long it took.</summary>
internal sealed record TestResult(string Name, TestOutcome Outcome, TimeSpan Took)
{
    private const int LongestReason = 25;

    /// <summary>The first lines of the message and the stack trace of a failure, or the reason for a skip.</summary>
    public string Reason { get; init; } = "";

    /// <summary>
    /// Whether it failed only because of a time limit or its surroundings. Tests say so with the exceptions in
    /// tests/Shared. Any other failure, a timeout of the test too, may be a lost key.
    /// </summary>
    public bool MayRunAgain => Outcome == TestOutcome.Failed && Reason.Split(" : ")[0]
        is "RedisInfra.Tests.TimeLimitException" or "RedisInfra.Tests.SurroundingsException";

    public static TestResult Skipped(string name, string reason) =>
        new(name, TestOutcome.Skipped, TimeSpan.Zero) { Reason = reason };

    /// <summary>The full name of a test's class: the test's name without its method and arguments.</summary>
    public static string ClassOf(string name) => string.Join('.', name.Split('(')[0].Split('.').SkipLast(1));

    /// <summary>The results in a .trx file; one that is neither passed nor skipped failed.</summary>
    public static IReadOnlyList<TestResult> Read(string trx)
    {
        XNamespace ns = "http://microsoft.com/schemas/VisualStudio/TeamTest/2010";
        return
        [
            .. XDocument.Load(trx).Descendants(ns + "UnitTestResult").Select(result => new TestResult(
                (string?)result.Attribute("testName") ?? "?",
                (string?)result.Attribute("outcome") switch
                {
                    "Passed" => TestOutcome.Passed,
                    "NotExecuted" => TestOutcome.Skipped,
                    _ => TestOutcome.Failed,
                },
                TimeSpan.Parse((string?)result.Attribute("duration") ?? "0", CultureInfo.InvariantCulture))
            {
                Reason = string.Join('\n', result.Descendants(ns + "ErrorInfo").Elements()
                    .SelectMany(text => text.Value.Split('\n')).Take(LongestReason)),
            }),
        ];
    }
}
