using RedisInfra.Runner.Testing;

namespace RedisInfra.Cli.Tests.Testing;

public class SharesTests
{
    private readonly Shares _shares = new(["400\tA", "200\tB", "100\tC", "900\tD"]);

    [Fact]
    public void Of_PutsEachTestIntoOneShareThatFits() => Assert.Equal(
        ["A B", "C", "D", "New"],
        _shares.Of(TestGroup.KubernetesProject, ["New", "D", "C", "B", "A"]).Select(share => string.Join(' ', share)));

    [Fact]
    public void With_AddsUpTheCasesOfAMethod_AndIgnoresFailures() => Assert.Equal(
        ["3\tA", "200\tB", "100\tC", "900\tD"],
        _shares.With(
        [
            new("A(n: 1)", TestOutcome.Passed, TimeSpan.FromSeconds(1.2)),
            new("A(n: 2)", TestOutcome.Passed, TimeSpan.FromSeconds(1.2)),
            new("B", TestOutcome.Failed, TimeSpan.FromSeconds(1)),
        ]));
}
