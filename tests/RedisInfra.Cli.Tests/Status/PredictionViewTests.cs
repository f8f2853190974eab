using RedisInfra.Cli.Status;
using RedisInfra.Model.Placement;

namespace RedisInfra.Cli.Tests.Status;

public sealed class PredictionViewTests
{
    [Fact]
    public void Lines_EveryFailureIsSurvived_IsOneLine()
    {
        Prediction[] predictions = [GoesOn("a", "one"), GoesOn("b", "two"), GoesOn("c", "three")];

        var line = Assert.Single(PredictionView.Lines("cache", predictions));

        Assert.Equal("cache goes on if any one of its 3 nodes or 3 zones fails.", line);
    }

    [Fact]
    public void Lines_100Nodes_HasOneLineForEachOutcomeAndTheWorstFirst()
    {
        var nodes = Enumerable.Range(0, 100).Select(number => GoesOn($"n{number}", zone: null));
        var zone = new Prediction(Node: null, "one", FailureOutcome.Stops, "it has all proxies");

        var lines = PredictionView.Lines("cache", [.. nodes, zone]).ToList();

        Assert.Equal(3, lines.Count);
        Assert.Equal("    zone one: stops", lines[1]);
        Assert.EndsWith("node n5 and 94 more: goes on", lines[2]);
    }

    private static Prediction GoesOn(string node, string? zone) => new(node, zone, FailureOutcome.GoesOn, Reason: null);
}
