using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Contract.Cluster;

namespace RedisInfra.Agent.Tests.Cluster.Planning;

/// <summary>
/// Moments in the stop of a master or a replica that the simulations rarely hit.
/// </summary>
public sealed class SwitchoverPlannerTests
{
    private const string First = "10.0.0.2";
    private const string Second = "10.0.0.3";

    private static readonly string s_masterId = new('a', 40);
    private static readonly NodeReport s_master = Report(s_masterId, "master -", slots: " 0-99");
    private static readonly NodeReport s_promoted = Report(new('b', 40), "master -", slots: " 0-99");
    private static readonly NodeReport s_replica =
        Report(new('c', 40), $"slave {s_masterId}", slots: "") with { IsLinkUp = true, IsClusterUp = true };

    [Fact]
    public void Next_TheReplicaIsPromotedBeforeTheMasterKnows_Waits()
    {
        Assert.Equal(NodeStep.Wait, Next(1, new() { [First] = s_promoted, [Second] = s_replica }).Step);
        Assert.Equal(NodeStep.Wait, Next(1, new() { [First] = s_promoted }).Step);
    }

    [Fact]
    public void Next_TheReplicaHasDroppedItsLink_HoldsWritesUntilTheOrderExpires()
    {
        Assert.Equal(NodeStep.PauseWrites, Next(4, new() { [Second] = s_replica }).Step);
        Assert.Equal(Second, Next(5, new() { [Second] = s_replica }).Replica);
    }

    [Fact]
    public void Next_TheReplicaDeclines_OrdersAnotherAtOnce()
    {
        var declining = s_replica with { Declines = true };

        Assert.Equal(Second, Next(1, new() { [First] = declining, [Second] = s_replica }).Replica);
    }

    [Fact]
    public void Next_TheReplicaWasJustElected_OrdersAnotherOrWaits()
    {
        var elected = s_replica with { WasJustElected = true, Offset = 1 };

        Assert.Equal(Second, Next(5, new() { [First] = elected, [Second] = s_replica }).Replica);
        Assert.Equal(NodeStep.PauseWrites, Next(5, new() { [First] = elected }).Step);
    }

    [Fact]
    public void Next_TheReplicaRegardsTheClusterAsDown_OrdersAnotherOrWaits()
    {
        var down = s_replica with { IsClusterUp = false, Offset = 1 };

        Assert.Equal(Second, Next(5, new() { [First] = down, [Second] = s_replica }).Replica);
        Assert.Equal(NodeStep.PauseWrites, Next(5, new() { [First] = down }).Step);
    }

    [Fact]
    public void Next_TheSwitchoverHasFailedAndNoReplicaIsLeft_Stops() =>
        Assert.Equal(NodeStep.Stop, Next(5, []).Step);

    [Fact]
    public void Next_OnlyAStoppingReplicaGetsTheWrites_PausesWrites()
    {
        var waited = TimeSpan.FromSeconds(2);
        var input = new SwitchoverInput(s_master.Nodes!.Self!, IsLeaving: true, [First, Second], waited)
        {
            ClosedFor = waited,
            InSync = [First],
        };
        var answers = new Dictionary<string, NodeReport> { [First] = s_replica with { Declines = true } };

        Assert.Equal(NodeStep.PauseWrites, SwitchoverPlanner.Next(input, answers).Step);
    }

    [Theory]
    [InlineData(true, false, Second)]
    [InlineData(false, false, First)]
    [InlineData(true, true, First)]
    public void Next_TheBestReplicaHasAWrongClock_PromotesAnotherIfThatIsReady(
        bool isOtherInSync, bool wasOtherJustElected, string promoted)
    {
        var waited = TimeSpan.FromSeconds(2);
        var input = new SwitchoverInput(s_master.Nodes!.Self!, IsLeaving: true, [First, Second], waited)
        {
            ClosedFor = waited,
            InSync = isOtherInSync ? [First, Second] : [First],
            ServerTimeUsec = 1_000_000,
        };
        var answers = new Dictionary<string, NodeReport>
        {
            [First] = s_replica with { Offset = 1, ServerTimeUsec = 32_000_000 },
            [Second] = s_replica with { WasJustElected = wasOtherJustElected, ServerTimeUsec = 1_000_000 },
        };

        Assert.Equal(promoted, SwitchoverPlanner.Next(input, answers).Replica);
    }

    [Fact]
    public void Next_OnRequest_WaitsForTheBusLinkOfTheReplica()
    {
        var master = s_master.Nodes!.Self!;
        var input = new SwitchoverInput(master, IsLeaving: false, [First], TimeSpan.Zero) { RequestCause = "a test" };
        var replica = s_replica with { Nodes = new([s_replica.Nodes!.Self!, master with { IsConnected = false }]) };
        var answers = new Dictionary<string, NodeReport> { [First] = replica };

        Assert.Contains("on the cluster bus", SwitchoverPlanner.Next(input, answers).Reason);
    }

    [Theory]
    [InlineData(false, NodeStep.SwitchOver)]
    [InlineData(true, NodeStep.Wait)]
    public void Next_OnRequest_PromotesAReplicaThatDeclines_UnlessItsPodStops(bool isReplicaLeaving, NodeStep step)
    {
        var input = new SwitchoverInput(s_master.Nodes!.Self!, IsLeaving: false, [First], TimeSpan.Zero)
        {
            RequestCause = "a test",
        };
        var replica = s_replica with { Declines = true, IsLeaving = isReplicaLeaving };
        var answers = new Dictionary<string, NodeReport> { [First] = replica };

        Assert.Equal(step, SwitchoverPlanner.Next(input, answers).Step);
    }

    [Theory]
    [InlineData(false, 0, NodeStep.Wait)]
    [InlineData(false, 1, NodeStep.Stop)]
    [InlineData(null, 9, NodeStep.Wait)]
    [InlineData(null, 10, NodeStep.Stop)]
    [InlineData(true, 30, NodeStep.Wait)]
    public void Next_AReplicaStops_WaitsWhileItsMasterMayStopToo(bool? isMasterLeaving, int seconds, NodeStep step)
    {
        var input = new SwitchoverInput(s_replica.Nodes!.Self!, IsLeaving: true, [], TimeSpan.FromSeconds(seconds))
        {
            HasLink = true,
            IsMasterLeaving = isMasterLeaving,
        };
        Dictionary<string, NodeReport> noAnswers = [];

        Assert.Equal(step, SwitchoverPlanner.Next(input, noAnswers).Step);
        Assert.Equal(NodeStep.Stop, SwitchoverPlanner.Next(input with { HasLink = false }, noAnswers).Step);
    }

    /// <summary>A stopping master has ordered the first of its two replicas to take over.</summary>
    private static NodeDecision Next(int secondsSinceOrder, Dictionary<string, NodeReport> onlineReplicas)
    {
        var waited = TimeSpan.FromSeconds(secondsSinceOrder + 1);
        var input = new SwitchoverInput(s_master.Nodes!.Self!, IsLeaving: true, [.. onlineReplicas.Keys], waited)
        {
            ClosedFor = waited,
            Order = new(NodeStep.SwitchOver, First, TimeSpan.FromSeconds(secondsSinceOrder)),
        };
        return SwitchoverPlanner.Next(input, onlineReplicas);
    }

    private static NodeReport Report(string id, string roleAndMaster, string slots) =>
        new(NodeTable.Parse($"{id} 10.0.0.1:6379@16379 myself,{roleAndMaster} 0 0 1 connected{slots}\n"));
}
