using System.Text.RegularExpressions;

namespace RedisInfra.Components.Tests.Monitoring;

/// <summary>What alerts and dashboards ask of Prometheus.</summary>
internal static partial class PromQl
{
    /// <summary>It asks for figures that there are, and its brackets are pairs.</summary>
    public static void Check(string expression, IReadOnlySet<string> told)
    {
        var figures = Figure().Matches(expression).Select(match => match.Groups[1].Value).ToList();
        Assert.NotEmpty(figures);
        Assert.All(figures, figure => Assert.Contains(figure, told));
        Assert.All("(){}[]".Chunk(2), pair =>
            Assert.Equal(expression.Count(c => c == pair[0]), expression.Count(c => c == pair[1])));
    }

    /// <summary>The names before selectors.</summary>
    [GeneratedRegex(@"(\w+)\{")]
    private static partial Regex Figure();
}
