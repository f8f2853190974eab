using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Tests.Cluster.Formation;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Tests.Cluster.Health;

public sealed class ClusterHealthTests
{
    private static readonly Member[] s_members =
        [.. Enumerable.Range(0, 3).Select(shard => new Member($"m-{shard}", shard, 0, "127.0.0.1", 7000 + shard))];

    [Fact]
    public void Check_SlotsHaveNoOwnerAndAllMembersAnswer_SaysThatNoMemberOwnsThem() =>
        Assert.Equal("no member owns slots 10001-16383", DescribeUncoveredSlots(ObservePartlyCovered()));

    [Fact]
    public void Check_UnreachableMemberMayOwnTheMissingSlots_OnlySpeaksOfThoseThatAnswer()
    {
        var silent = new NodeView.Unreachable(s_members[2], UnreachableReason.Unreachable, "timeout");
        var observed = new ObservedCluster(ObservePartlyCovered().Views.SetItem(2, silent));

        Assert.Equal("no member that answers owns slots 10001-16383", DescribeUncoveredSlots(observed));
    }

    [Fact]
    public void Check_MasterIsUnreachable_DoesNotCallItUndeclared()
    {
        var cluster = new SimulatedCluster(DesiredCluster.Create("cache", s_members, 15000));
        cluster["m-0"].Master = cluster["m-2"].Id;
        var master = new NodeView.Unreachable(s_members[2], UnreachableReason.Unreachable, "timeout");
        var observed = new ObservedCluster(cluster.Observe().Views.SetItem(2, master));

        var finding = ClusterHealth.Check(observed).Single(found => found.Code == HealthCode.ReplicaWithoutMaster);

        Assert.EndsWith("which isn't among the members that answer", finding.What);
    }

    private static ObservedCluster ObservePartlyCovered()
    {
        var cluster = new SimulatedCluster(DesiredCluster.Create("cache", s_members, 15000));
        cluster["m-0"].Slots = SlotSet.Parse("0-5000");
        cluster["m-1"].Slots = SlotSet.Parse("5001-10000");
        return cluster.Observe();
    }

    private static string DescribeUncoveredSlots(ObservedCluster observed) =>
        ClusterHealth.Check(observed).Single(finding => finding.Code == HealthCode.SlotsUncovered).What;
}
