using RedisInfra.Runner.Testing;

namespace RedisInfra.Cli.Tests.Testing;

public class CoverageTests
{
    [Fact]
    public void Summary_ALineInTwoReports_CountsOnce() => Assert.Equal(
        ["line coverage of the unit tests: 50.0 % of 2 lines", "  Model: 50.0 % of 2 lines"],
        Coverage.Summary([new("Model", "A", 1, false), new("Model", "A", 2, false), new("Model", "A", 1, true)]));
}
