using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Placement.Recovery;

namespace RedisInfra.Model.Tests.Placement.Recovery;

public sealed class NodeCensusTests
{
    private static readonly NodeCensus s_census = new(
        new Dictionary<string, NodeState>
        {
            ["up"] = NodeState.Ready,
            ["down"] = NodeState.NotReady,
            ["tainted"] = NodeState.OutOfService,
        },
        new Dictionary<string, VolumeReach>
        {
            ["local"] = new(["deleted"], IsPinned: true),
            ["local-up"] = new(["up"], IsPinned: true),
            ["lost-zone"] = new(["down", "tainted"], IsPinned: false),
            ["live-zone"] = new(["up", "tainted"], IsPinned: false),
        });

    [Theory]
    [InlineData("up", "none", "")]
    [InlineData("down", "none", "down")]
    [InlineData(null, "local", "deleted")]
    [InlineData(null, "local-up", "")]
    [InlineData(null, "lost-zone", "down tainted")]
    [InlineData(null, "live-zone", "p-0")]
    [InlineData(null, "none", "p-0")]
    public void FindLost_Pod_NamesTheMachinesOnWhichItMayRun(string? node, string pvc, string machines)
    {
        var pod = new ObservedPod("p-0", "uid", new Dictionary<string, string>()) { Node = node, DataPvcs = [pvc] };

        var lost = s_census.FindLost(["p-0"], new Observation(DateTimeOffset.UnixEpoch) { Pods = [pod] });

        Assert.Equal(machines, string.Join(' ', lost.Values.SelectMany(names => names)));
    }

    [Fact]
    public void Unconfirmed_NotReadyOrDeleted_NeedsItsName()
    {
        Assert.Equal("deleted down", string.Join(' ', s_census.Unconfirmed(["down", "tainted", "deleted"], [])));
        Assert.Empty(s_census.Unconfirmed(["down", "tainted"], ["down"]));
    }

    [Fact]
    public void Unconfirmed_ReadyNodeNamed_IsRefused() =>
        Assert.Equal("RI5150", Scene.Refusal(() => s_census.Unconfirmed(["down"], ["up"])));
}
