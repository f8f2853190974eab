using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Tests.Cluster.Rebalancing;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Tests.Cluster.Removal;

/// <summary>Members that stay, in another shard: pods of one StatefulSet when the number of replicas changes.</summary>
public sealed class ChangeOfShardTests
{
    private static readonly string[] s_leaving = ["c-0", "c-1", "c-2"];

    /// <summary>All of a shard leave, and others' replicas are to carry it on.</summary>
    [Fact]
    public void Plan_ReplicasChangeToAShardWhoseMembersLeave_TheyFollowTakeOverAndThenTheOthersLeave()
    {
        var cluster = StandingCluster.Even(3, 2);
        Dictionary<string, int> changing = new() { ["a-2"] = 2, ["b-2"] = 2 };

        var first = Steps(cluster, changing, s_leaving);

        Assert.Equal([("a-2", "c-0"), ("b-2", "c-0")], first.Next.Cast<RemovalStep.Follow>()
            .Select(step => (step.Member.Name, step.Master.Name)));
        Assert.DoesNotContain(first.Items, step => step is RemovalStep.MoveSlots);
        Assert.Equal("a-2", first.Items.OfType<RemovalStep.Switchover>().Single().Candidates.Single().Name);

        foreach (var name in changing.Keys)
            (cluster[name].Master, cluster[name].IsLinkUp) = (cluster["c-0"].Id, false);
        Assert.IsType<RemovalResult.NotReady>(Plan(cluster, changing, s_leaving));

        cluster["b-2"].IsLinkUp = true;
        var hand = Assert.IsType<RemovalStep.Switchover>(Steps(cluster, changing, s_leaving).Next.Single());
        Assert.Equal(("c-0", "b-2"), (hand.From.Name, hand.Candidates.Single().Name));

        HandOver(cluster, "c-0", "b-2");
        Assert.All(Steps(cluster, changing, s_leaving).Next, step => Assert.IsType<RemovalStep.Forget>(step));
    }

    /// <summary>After a failover the one that changes is its shard's master.</summary>
    [Fact]
    public void Plan_AMasterChangesItsShard_SwitchesOverFirst()
    {
        var cluster = StandingCluster.Even(3, 2);
        HandOver(cluster, "a-0", "a-2");
        Dictionary<string, int> changing = new() { ["a-2"] = 2 };

        var hand = Assert.IsType<RemovalStep.Switchover>(Steps(cluster, changing, s_leaving).Next.Single());
        Assert.Equal(("a-2", 0), (hand.From.Name, hand.From.Shard));
        Assert.Equal(["a-0", "a-1"], hand.Candidates.Select(member => member.Name));

        HandOver(cluster, "a-2", "a-0");
        var follow = Assert.IsType<RemovalStep.Follow>(Steps(cluster, changing, s_leaving).Next.Single());
        Assert.Equal(("a-2", "c-0"), (follow.Member.Name, follow.Master.Name));
    }

    [Fact]
    public void Plan_NobodyLeavesAndAReplicaChanges_FollowsAndIsDone()
    {
        var cluster = StandingCluster.Even(3, 2);
        Dictionary<string, int> changing = new() { ["a-2"] = 2 };
        Assert.IsType<RemovalStep.Follow>(Steps(cluster, changing).Items.Single());

        cluster["a-2"].Master = cluster["c-0"].Id;

        Assert.IsType<RemovalResult.Gone>(Plan(cluster, changing));
    }

    /// <summary>A run was killed after the reset. A replica of a leaving master is reset too, in its shard.</summary>
    [Theory]
    [InlineData("a-2", "c-0")]
    [InlineData("b-2", "b-0")]
    public void Plan_AStayingMemberIsAlone_FollowsTheMasterOfItsDeclaredShard(string name, string master)
    {
        var cluster = StandingCluster.Even(3, 2);
        var alone = cluster[name];
        (alone.Master, alone.IsForgotten, alone.IsStateOk) = (null, true, false);
        alone.Unknown.UnionWith(cluster.Nodes.Select(node => node.Member.Name));

        var follows = Steps(cluster, new() { ["a-2"] = 2 }).Next.Cast<RemovalStep.Follow>();

        Assert.Equal(master, follows.Single(step => step.Member.Name == name).Master.Name);
    }

    [Fact]
    public void Plan_OthersKnowTheIdFromBeforeTheReset_TheyForgetIt()
    {
        var cluster = StandingCluster.Even(3, 2);
        cluster["a-2"].Master = cluster["c-0"].Id;
        var port = cluster["a-2"].Member.Port;
        var former = new NodeRecord(
            NodeId.Parse(new string('f', 40)), "10.0.0.1", port, port + 10000, null, NodeFlags.Replica,
            cluster["a-0"].Id, 0, true, SlotSet.Empty, []);
        cluster["b-0"].Foreign.Add(former);
        cluster["c-2"].Foreign.Add(former);

        var forgets = Steps(cluster, new() { ["a-2"] = 2 }, "c-2").Next.Cast<RemovalStep.Forget>();

        Assert.Equal(
            [("b-0", former.Id), ("c-2", former.Id)], forgets.Select(step => (step.At.Name, step.Ids.Single())));
    }

    [Fact]
    public void Plan_MembersOnNodePortsKnowAFormerIdWithoutItsPort_TheyForgetIt()
    {
        const string Node = "node.example.com";
        var cluster = StandingCluster.Even(3, 2);
        cluster["a-2"].Master = cluster["c-0"].Id;
        var former = new NodeRecord(
            NodeId.Parse(new string('f', 40)), "", 0, 0, Node, NodeFlags.Replica | NodeFlags.NoAddress,
            cluster["a-0"].Id, 0, false, SlotSet.Empty, []);
        cluster["b-0"].Foreign.Add(former);
        var request = Request(cluster, new() { ["a-2"] = 2 });
        var views = Observe(cluster, request).Live.Select(view =>
            view with { Records = [.. view.Records.Select(record => record with { Hostname = Node })] });

        var plan = Assert.IsType<RemovalResult.Steps>(RemovalPlan.Plan(new ObservedCluster([.. views]), request));

        Assert.Equal(former.Id, Assert.IsType<RemovalStep.Forget>(plan.Items.Single()).Ids.Single());
    }

    [Fact]
    public void Plan_AMasterThatChangesHasAnOpenSlot_Refused()
    {
        var cluster = StandingCluster.Even(3, 2);
        HandOver(cluster, "a-0", "a-2");
        cluster["a-2"].Open.Add(new OpenSlot(100, OpenSlotDirection.Migrating, cluster["b-0"].Id));

        var refused = Assert.IsType<RemovalResult.Refused>(Plan(cluster, new() { ["a-2"] = 2 }, s_leaving));

        Assert.Contains(refused.Diagnostics, found => found.Code == "RI5159");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Forecast_AReplicaOrAMasterIsToCarryAShardOn_NoSlotHasToMove(bool isMaster)
    {
        var cluster = StandingCluster.Even(3, 2);
        if (isMaster)
            HandOver(cluster, "a-0", "a-2");
        var request = Request(cluster, new() { ["a-2"] = 2 }, s_leaving);
        var observed = Observe(cluster, request);
        var steps = Assert.IsType<RemovalResult.Steps>(RemovalPlan.Plan(observed, request));
        var moves = RemovalForecast.Moves(observed, request);

        var (after, load) = RemovalForecast.AfterSwitchovers(observed, ClusterLoad.Empty, moves, steps.Items);
        var plan = RebalancePlanner.Plan(after, load, OpenSlotCounts.None, moves);

        Assert.Equal("balanced", StandingCluster.Text(plan));
    }

    [Fact]
    public void Of_SomeChange_AreNumberedWithTheShardsThatStay()
    {
        var request = Request(StandingCluster.Even(3, 2), new() { ["a-2"] = 2, ["b-2"] = 2 }, s_leaving);

        Assert.Equal(["a-0 0", "a-1 0", "b-0 1", "b-1 1", "a-2 2", "b-2 2"],
            request.Staying.Members.Select(member => $"{member.Name} {member.Shard}"));
        Assert.All(request.Leaving, member => Assert.Equal(2, member.Shard));
        Assert.Equal([0, 1], request.OldShardsByMember.OrderBy(pair => pair.Key).Select(pair => pair.Value));
    }

    private static void HandOver(StandingCluster cluster, string from, string to)
    {
        var (old, @new) = (cluster[from], cluster[to]);
        foreach (var node in cluster.Nodes.Where(node => node.Master == old.Id))
            node.Master = @new.Id;
        (@new.Master, old.Master) = (null, @new.Id);
        (@new.Slots, old.Slots) = (old.Slots, SlotSet.Empty);
    }

    private static RemovalRequest Request(
        StandingCluster cluster, Dictionary<string, int> changing, params string[] leaving) =>
        RemovalRequest.Create("test", cluster.Nodes.Select(node => node.Member), leaving.ToHashSet(), changing);

    private static ObservedCluster Observe(StandingCluster cluster, RemovalRequest request)
    {
        var members = request.Members.ToDictionary(member => member.Name);
        var seen = cluster.Observe(new RebalanceRequest(request.Staying) { Leaving = request.Leaving });
        return new ObservedCluster([.. seen.Views.Select(view => view with { Member = members[view.Member.Name] })]);
    }

    private static RemovalResult Plan(
        StandingCluster cluster, Dictionary<string, int> changing, params string[] leaving)
    {
        var request = Request(cluster, changing, leaving);
        return RemovalPlan.Plan(Observe(cluster, request), request);
    }

    private static RemovalResult.Steps Steps(
        StandingCluster cluster, Dictionary<string, int> changing, params string[] leaving) =>
        Assert.IsType<RemovalResult.Steps>(Plan(cluster, changing, leaving));
}
