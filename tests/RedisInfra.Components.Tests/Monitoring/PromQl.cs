using System.Text.RegularExpressions;

namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>Checks the PromQL expressions of alerts and dashboards.</summary>
internal static partial class PromQl
{
    /// <summary>Asserts that the expression only uses published metrics, and that its brackets are balanced.</summary>
    public static void Check(string expression, IReadOnlySet<string> published)
    {
        var metrics = MetricName().Matches(expression).Select(match => match.Groups[1].Value).ToList();
        Assert.NotEmpty(metrics);
        Assert.All(metrics, metric => Assert.Contains(metric, published));
        Assert.All("(){}[]".Chunk(2), pair =>
            Assert.Equal(expression.Count(c => c == pair[0]), expression.Count(c => c == pair[1])));
    }

    /// <summary>The names before selectors.</summary>
    [GeneratedRegex(@"(\w+)\{")]
    private static partial Regex MetricName();
}
