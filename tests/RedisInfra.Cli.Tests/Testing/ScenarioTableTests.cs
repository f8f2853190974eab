using RedisInfra.Runner.Testing;

namespace RedisInfra.Cli.Tests.Testing;

public class ScenarioTableTests
{
    [Fact]
    public void Merge_NewRows_TakeThePlaceOfTheSameStepAndLeaveOthers()
    {
        var first = ScenarioTable.Merge(
            $"before\n{ScenarioTable.Begin}\n{ScenarioTable.End}\nafter\n",
            ["orders\tout\t9\tfailed", "cache\tin\t2\tpassed", "cache\tin\t11\tpassed: all"]);
        var second = ScenarioTable.Merge(first, ["orders\tout\t7\tpassed: nothing lost"]);
        Assert.Equal(
            $"""
            before
            {ScenarioTable.Begin}

            | | what was run | took | result |
            |---|---|---|---|
            | cache | in | 11 s | 2 of 2 passed; the slowest passed: all |
            | orders | out | 7 s | passed: nothing lost |

            {ScenarioTable.End}
            after

            """,
            second);
    }

    [Fact]
    public void Merge_NoMarks_SaysWhatIsMissing() =>
        Assert.Contains(ScenarioTable.Begin, Assert.Throws<FormatException>(() => ScenarioTable.Merge("", [])).Message);
}
