using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Tests.Cluster.Migration;

public sealed class SlotImportTests
{
    private readonly SlotImport _import = new(View("0-9", rejected: 5), SlotSet.Parse("10-19"));

    [Theory]
    [InlineData("0-9", false)]
    [InlineData("0-19", true)]
    public void IsFinished_OnlyIfTheDestinationOwnsTheSlots(string slots, bool expected) =>
        Assert.Equal(expected, _import.IsFinished(View(slots, rejected: 9)));

    [Fact]
    public void FindLoss_CommandsWereRejected_CountsOnlyThoseOfTheImport()
    {
        var loss = _import.FindLoss(View("0-19", rejected: 8));

        Assert.StartsWith("RI3260 slots 10-19: d has taken these slots although it has rejected 3 commands", $"{loss}");
    }

    [Fact]
    public void FindLoss_OnlyEarlierRejections_IsNull() => Assert.Null(_import.FindLoss(View("0-19", rejected: 5)));

    [Fact]
    public void FindLoss_RejectionsOfAnotherProcess_IsNull() =>
        Assert.Null(_import.FindLoss(View("0-19", rejected: 8) with { RunId = "restarted" }));

    private static NodeView.Live View(string slots, long rejected)
    {
        var line = $"{new string('d', 40)} 127.0.0.1:7000@17000 myself,master - 0 0 1 connected {slots}";
        return new(new("d", 0, 0, "127.0.0.1", 7000), ClusterNodesText.Parse(line), true, 0, true, "8.8.6", 15000, 0)
        {
            RejectedCommands = rejected,
        };
    }
}
