using System.Collections.Immutable;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Preflight.Scheduling;

namespace RedisInfra.Model.Tests.Placement;

/// <summary>The nodes are a, b and c, each with 2 CPUs, 4 GiB and room for 5 pods.</summary>
public sealed class RoomForecastTests
{
    private const long Mebibyte = 1 << 20;
    private static readonly ImmutableHashSet<string> s_nodes = ["a", "b", "c"];

    [Fact]
    public void Warning_MorePodsThanFit_GivesTheNumbersAndThePods()
    {
        var workload = New(count: 6, Cpu(510)) with { Nodes = ["a"] };

        var warning = Forecast([], workload).Warning("orders")!;

        Assert.Equal("The nodes have no room for 3 pods: pod-3, pod-4, pod-5.", warning.Text);
        Assert.Equal(
            "The update needs 3.06 CPU and 6.0 MiB of memory for 6 new pods, and 2 CPU and 4.0 GiB of memory are free "
            + "on 1 node. pod-3 requests 0.51 CPU and 1.0 MiB of memory, and would find too little CPU on 1 node.",
            warning.Cause);
    }

    [Theory]
    [InlineData(6, 1000, 1, null)]
    [InlineData(4, 1100, 1, "too little CPU on 3 nodes")]
    [InlineData(4, 1, 2049, "too little memory on 3 nodes")]
    [InlineData(15, 1, 1, null)]
    [InlineData(16, 1, 1, "too many pods on 3 nodes")]
    public void Warning_NewPods_CountsEachResourceOfEachNode(int count, int millicores, int mebibytes, string? lack) =>
        AssertWarns(lack, Forecast([], New(count, new Room(millicores, mebibytes * Mebibyte, 1))));

    [Theory]
    [InlineData(1500, null)]
    [InlineData(1501, "too little CPU")]
    public void Warning_OtherPods_TakeTheirRoom(int taken, string? lack) => AssertWarns(
        lack, Forecast([.. s_nodes.Select(node => new PodOnNode(node, Cpu(taken)))], New(count: 3, Cpu(500))));

    [Fact]
    public void Warning_SmallPodsAreDeclaredFirst_LeavesRoomForTheLargePods() =>
        AssertWarns(null, Forecast([], New(count: 3, Cpu(600)), New(count: 2, Cpu(1900))));

    [Theory]
    [InlineData(2000, false, null)]
    [InlineData(2001, false, "its server would stay down")]
    [InlineData(1000, true, null)]
    [InlineData(1001, true, "while the old pod still runs")]
    public void Warning_LargerRequests_OldPodFreesItsRoomUnlessItSurges(int millicores, bool surges, string? cause)
    {
        var workload = new WorkloadDemand(Cpu(millicores), [.. s_nodes.Select(Replaced)], s_nodes) { Surges = surges };

        AssertWarns(cause, Forecast([], workload));
    }

    [Theory]
    [InlineData(false, null)]
    [InlineData(true, "only allows a.")]
    public void Warning_OwnNodeIsFull_PodMovesUnlessItsVolumeIsLocal(bool isLocal, string? cause)
    {
        var pod = Replaced("a") with { VolumeNodes = isLocal ? ["a"] : null };

        AssertWarns(cause, Forecast([new("a", Cpu(1000))], new WorkloadDemand(Cpu(1100), [pod], s_nodes)));
    }

    [Theory]
    [InlineData(null, "only allows c.")]
    [InlineData(1, "only allows c.")]
    [InlineData(2, null)]
    public void Warning_RequiredSpread_NeedsRoomOnTheFullNode(int? maxSkew, string? cause)
    {
        var workload = New(count: 3, Cpu(100)) with { Spreads = [new(Place.NodeLabel, maxSkew)] };

        AssertWarns(cause, Forecast([new("c", Cpu(2000))], workload));
    }

    [Fact]
    public void Warning_NoNodeAcceptsThePods_SaysSo() =>
        AssertWarns("No node accepts pod-0", Forecast([], New(count: 1, Cpu(1)) with { Nodes = [] }));

    [Fact]
    public void Warning_PodWaitsForTheNodeOfItsVolume_IsNull()
    {
        var waiting = new PodDemand("pod-0") { VolumeNodes = ["dead"] };

        AssertWarns(null, Forecast([], new WorkloadDemand(Cpu(1), [waiting], s_nodes)));
    }

    [Fact]
    public void Warning_PodsStayOnOverbookedOrDeletedNodes_IsNull()
    {
        PodDemand[] pods = [Replaced("a") with { IsReplaced = false }, Replaced("gone") with { IsReplaced = false }];

        AssertWarns(null, Forecast([new("a", Cpu(5000))], new WorkloadDemand(Cpu(1000), [.. pods], s_nodes)));
    }

    private static void AssertWarns(string? cause, RoomForecast forecast)
    {
        var warning = forecast.Warning("orders");
        if (cause is null)
            Assert.Null(warning);
        else
            Assert.Contains(cause, warning?.Cause);
    }

    private static Room Cpu(int millicores) => new(millicores, Mebibyte, Pods: 1);

    private static WorkloadDemand New(int count, Room requests) =>
        new(requests, [.. Enumerable.Range(0, count).Select(index => new PodDemand($"pod-{index}"))], s_nodes);

    private static PodDemand Replaced(string node) =>
        new($"pod-{node}") { Current = new(node, Cpu(1000)), IsReplaced = true };

    private static RoomForecast Forecast(PodOnNode[] others, params WorkloadDemand[] workloads) =>
        new(s_nodes.Select(Node), others, workloads);

    private static ObservedNode Node(string name) => new(name, IsReady: true)
    {
        Labels = ImmutableDictionary<string, string>.Empty.Add(Place.NodeLabel, name),
        Allocatable = ImmutableDictionary<string, decimal>.Empty
            .Add("cpu", 2).Add("memory", 4096 * Mebibyte).Add("pods", 5),
    };
}
