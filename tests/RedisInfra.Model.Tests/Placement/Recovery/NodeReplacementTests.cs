using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Placement.Recovery;

namespace RedisInfra.Model.Tests.Placement.Recovery;

public sealed class NodeReplacementTests
{
    [Theory]
    [InlineData(true, "data-c-0-1", "c-0-0")]
    [InlineData(false, "", null)]
    public void Plan_ReplicaOnTheNode_OnlyDeletesAPinnedPvc(bool isPinned, string pvcs, string? copy)
    {
        var step = Plan(new Scene { Down = ["c-0-1"] }.Observe(), "c-0-1", "node-1", isPinned);

        Assert.Equal((pvcs, copy), (string.Join(' ', step.Pvcs), step.Copy));
        Assert.False(step.MayBeLastCopy);
    }

    [Fact]
    public void Plan_MasterNotReplacedYet_IsRefused() =>
        Assert.Equal("RI5160", Scene.Refusal(() => Plan(new Scene { Down = ["c-0-0"] }.Observe(), "c-0-0", "node-0")));

    [Fact]
    public void Plan_PossibleCopyDoesNotAnswer_IsRefused()
    {
        var observation = new Scene { Down = ["c-0-0", "c-0-1", "c-0-2"] }.Observe();

        Assert.Equal("RI5153", Scene.Refusal(() => Plan(observation, "c-0-0", "node-0")));
    }

    [Fact]
    public void Plan_OnlyEmptyServersLeft_NeedsConsent()
    {
        var scene = new Scene { Down = ["c-0-1"], Changes = { ["c-0-0"] = "db0:keys=0", ["c-0-2"] = "db0:keys=0" } };

        Assert.True(Plan(scene.Observe(), "c-0-1", "node-1").MayBeLastCopy);
    }

    [Fact]
    public void Plan_PendingStandaloneServer_NeedsConsent()
    {
        var pod = new Scene().Observe().Pods[0] with { Node = null };

        Assert.True(Plan(new Observation(DateTimeOffset.UnixEpoch) { Pods = [pod] }, pod.Name, "node-0").MayBeLastCopy);
    }

    private static ReplacedPod Plan(Observation observation, string pod, string node, bool isPinned = true)
    {
        var nodes = Enumerable.Range(0, 3).ToDictionary(index => $"node-{index}", _ => NodeState.Ready);
        nodes[node] = NodeState.NotReady;
        var census = new NodeCensus(
            nodes, new Dictionary<string, VolumeReach> { [$"data-{pod}"] = new([node], isPinned) });
        var pods = observation.Pods.Where(found => found.Name == pod);
        return Assert.Single(NodeReplacement.Plan("c", node, pods, observation, census));
    }
}
