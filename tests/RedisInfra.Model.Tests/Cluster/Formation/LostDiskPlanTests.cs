using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Tests.Cluster.Formation;

/// <summary>A member that has come back without its disk has another id; the others still have the old one.</summary>
public sealed class LostDiskPlanTests
{
    private const string Pod = "m-1-1.nodes.prod.svc";
    private static readonly NodeId s_old = NodeId.Parse(new string('f', 40));

    [Theory]
    [InlineData(NodeFlags.Replica | NodeFlags.Failed)]
    [InlineData(NodeFlags.Replica | NodeFlags.NoAddress)]
    public void Plan_ItHasBeenGivenUp_JoinsAndIsForgottenByAll(NodeFlags flags)
    {
        var cluster = Formed();
        Lose(cluster, "m-1-1");
        Remember(cluster, Old(flags, SlotSet.Empty), except: "m-1-1");

        var plan = Assert.IsType<FormationResult.Steps>(FormationPlan.Plan(cluster.Observe(), cluster.Desired));

        var follow = Assert.Single(plan.Items.OfType<FormationStep.Replicate>());
        Assert.Equal(("m-1-1", "m-1-0"), (follow.Member.Name, follow.Master.Name));
        var forgets = plan.Items.OfType<FormationStep.Forget>().ToList();
        Assert.Equal(5, forgets.Count);
        Assert.All(forgets, step => Assert.Equal(s_old, Assert.Single(step.Gone)));
    }

    [Theory]
    [InlineData(NodeFlags.Replica, true)]
    [InlineData(NodeFlags.Replica, false)]
    [InlineData(NodeFlags.Replica | NodeFlags.PossiblyFailed, false)]
    public void Plan_NotAllHaveGivenItUp_Waits(NodeFlags flags, bool isConnected)
    {
        var cluster = Formed();
        Lose(cluster, "m-1-1");
        Remember(cluster, Old(flags, SlotSet.Empty) with { IsConnected = isConnected }, except: "m-1-1");

        Assert.IsType<FormationResult.NotReady>(FormationPlan.Plan(cluster.Observe(), cluster.Desired));
    }

    /// <summary>Who isn't of a declared name may come back, and isn't forgotten.</summary>
    [Fact]
    public void Plan_AnotherNodeIsDown_IsLeftAlone()
    {
        var cluster = Formed();
        var other = Old(NodeFlags.Replica | NodeFlags.Failed, SlotSet.Empty) with { Hostname = "other.example" };
        Remember(cluster, other, except: "");

        Assert.IsType<FormationResult.Adopt>(FormationPlan.Plan(cluster.Observe(), cluster.Desired));
    }

    [Fact]
    public void Plan_AMasterWithAReplica_WaitsUntilThatTakesOver()
    {
        var (cluster, slots) = WithoutMaster();
        Remember(cluster, Old(NodeFlags.Master | NodeFlags.Failed, slots), except: "m-1-0");

        var wait = Assert.IsType<FormationResult.NotReady>(FormationPlan.Plan(cluster.Observe(), cluster.Desired));

        Assert.Equal("m-1-1 must be promoted for slots 5461-10921: their master has lost its disk", wait.Reason);
    }

    [Fact]
    public void Plan_AMasterWhoseAddressIsAnothers_IsTakenOverFrom()
    {
        var (cluster, slots) = WithoutMaster();
        Remember(cluster, Old(NodeFlags.Master | NodeFlags.NoAddress, slots), except: "m-1-0");

        var plan = Assert.IsType<FormationResult.Steps>(FormationPlan.Plan(cluster.Observe(), cluster.Desired));

        var step = Assert.IsType<FormationStep.TakeOver>(Assert.Single(plan.Items));
        Assert.Equal(["m-1-1"], step.Heirs.Select(member => member.Name));
    }

    [Fact]
    public void Plan_OneOfTwoReplicasIsEmpty_OnlyTheOtherMayTakeOver()
    {
        var (cluster, slots) = WithoutMaster();
        cluster["m-2-1"].Master = s_old;
        cluster["m-1-1"].Keys = 5;
        Remember(cluster, Old(NodeFlags.Master | NodeFlags.NoAddress, slots), except: "m-1-0");

        var plan = Assert.IsType<FormationResult.Steps>(FormationPlan.Plan(cluster.Observe(), cluster.Desired));

        var step = Assert.IsType<FormationStep.TakeOver>(Assert.Single(plan.Items));
        Assert.Equal(["m-1-1"], step.Heirs.Select(member => member.Name));
    }

    [Fact]
    public void Plan_AMasterWithoutAReplica_RefusesAndNamesTheSlots()
    {
        var (cluster, slots) = WithoutMaster();
        Remember(cluster, Old(NodeFlags.Master | NodeFlags.Failed, slots), except: "m-1-0");
        cluster["m-1-1"].Master = cluster["m-0-0"].Id;

        var refused = Assert.IsType<FormationResult.Refused>(FormationPlan.Plan(cluster.Observe(), cluster.Desired));

        var found = Assert.Single(refused.Diagnostics);
        Assert.Equal("RI3203", found.Code);
        Assert.Contains("5461-10921", found.Text);
    }

    private static (SimulatedCluster Cluster, SlotSet Slots) WithoutMaster()
    {
        var cluster = Formed();
        var slots = cluster["m-1-0"].Slots;
        Lose(cluster, "m-1-0");
        cluster["m-1-1"].Master = s_old;
        return (cluster, slots);
    }

    private static NodeRecord Old(NodeFlags flags, SlotSet slots) =>
        new(s_old, "10.9.9.9", 6379, 16379, Pod, flags, null, 2, false, slots, []);

    private static void Remember(SimulatedCluster cluster, NodeRecord record, string except)
    {
        foreach (var member in cluster.Desired.Members.Where(member => member.Name != except))
            cluster[member.Name].Foreign.Add(record);
    }

    private static void Lose(SimulatedCluster cluster, string name)
    {
        var lost = cluster[name];
        foreach (var member in cluster.Desired.Members)
            cluster[member.Name].Known.Remove(lost.Id);
        lost.Known.Clear();
        (lost.Id, lost.Master, lost.Slots, lost.Epoch) =
            (NodeId.Parse(new string('e', 40)), null, SlotSet.Empty, 0);
    }

    private static SimulatedCluster Formed()
    {
        var members = Enumerable.Range(0, 3).SelectMany(shard => Enumerable.Range(0, 2).Select(index =>
            new Member($"m-{shard}-{index}", shard, index, $"m-{shard}-{index}.nodes.prod.svc", 6379)));
        var cluster = new SimulatedCluster(DesiredCluster.Create("cache", members, 15000));
        var plan = (FormationResult.Steps)FormationPlan.Plan(cluster.Observe(), cluster.Desired);
        foreach (var step in plan.Items)
            cluster.Apply(step);
        return cluster;
    }
}
