using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using static RedisInfra.Model.Tests.Sentinel.SetWorld;

namespace RedisInfra.Model.Tests.Sentinel;

public class SentinelDrainPlannerTests
{
    [Fact]
    public void Plan_NobodyLeaves_NothingToDo()
    {
        Assert.IsType<SentinelSetPlan.Settled>(SentinelDrainPlanner.Plan(Running(), Declared(), Declared()));
        Assert.IsType<SentinelSetPlan.Settled>(
            SentinelDrainPlanner.Plan(Running(), Declared(), Declared(members: 5, sentinels: 5, quorum: 3)));
    }

    [Fact]
    public void Plan_ReplicasLeave_AreNotPromotedAnyMore()
    {
        var plan = SentinelDrainPlanner.Plan(Running(members: 5), Declared(members: 5), Declared());

        Assert.Equal(
        [
            "d3:1: replica-priority 100 -> 0", "d4:1: replica-priority 100 -> 0",
            "all Sentinels learn that d3:1, d4:1 must not be promoted",
        ], Steps(plan));
    }

    [Fact]
    public void Plan_TheMasterLeaves_SwitchesOverWhenNobodyElseWhoLeavesCanBeChosen()
    {
        var plan = SentinelDrainPlanner.Plan(Running(members: 5, master: 3), Declared(members: 5), Declared());
        var done = Quiet(Quiet(Running(members: 5, master: 0), 3), 4);

        Assert.Equal(
        [
            "d3:1: replica-priority 100 -> 0", "d4:1: replica-priority 100 -> 0",
            "all Sentinels learn that d4:1 must not be promoted",
            "d3:1 switches over to a staying replica, with writes paused",
        ], Steps(plan));
        Assert.IsType<SentinelSetPlan.Settled>(SentinelDrainPlanner.Plan(done, Declared(members: 5), Declared()));
    }

    [Fact]
    public void Plan_TheMasterLeavesAndNobodyFollows_Refused()
    {
        var set = Running(members: 3, master: 2);
        foreach (var index in (int[])[0, 1])
            set = set.With(Follower(index, 2) with { IsLinkUp = false });

        Assert.Equal(["RI3305"], Refusals(SentinelDrainPlanner.Plan(set, Declared(), Declared(members: 2))));
    }

    [Fact]
    public void Plan_AStayingReplicaLacksKeys_RefusedIfTheMasterLeaves()
    {
        var masterLeaves = Running(master: 2).With(Follower(1, 2) with { Keys = 0 });
        var masterStays = Running(master: 0).With(Follower(1, 0) with { Keys = 0 });

        Assert.Equal(["RI4953"], Refusals(SentinelDrainPlanner.Plan(masterLeaves, Declared(), Declared(members: 2))));
        Assert.IsType<SentinelSetPlan.Steps>(SentinelDrainPlanner.Plan(masterStays, Declared(), Declared(members: 2)));
    }

    [Fact]
    public void Plan_SentinelsLeave_OnlyLowersTheQuorum()
    {
        var before = Declared(sentinels: 5, quorum: 3);

        Assert.Equal(
            ["s0:2: quorum 3 -> 2", "s1:2: quorum 3 -> 2", "s2:2: quorum 3 -> 2"],
            Steps(SentinelDrainPlanner.Plan(Running(sentinels: 5, quorum: 3), before, Declared())));
        Assert.IsType<SentinelSetPlan.Settled>(SentinelDrainPlanner.Plan(Running(sentinels: 5), before, Declared()));
    }

    [Fact]
    public void Plan_TheStayingSentinelsAreNoMajority_RefusesOrWaitsForThem()
    {
        var seven = Declared(sentinels: 7);
        var five = Declared(sentinels: 5);
        var oneIsDown = Running(sentinels: 5).With(new ObservedSentinel("s1:2") { Problem = "no" });

        Assert.Equal(["RI3541"], Refusals(SentinelDrainPlanner.Plan(Running(sentinels: 7), seven, Declared())));
        Assert.IsType<SentinelSetPlan.Settled>(SentinelDrainPlanner.Plan(Running(sentinels: 7), seven, five));
        Assert.Equal(["RI3540"], Waits(SentinelDrainPlanner.Plan(oneIsDown, five, Declared())));
    }

    [Fact]
    public void Plan_FewerReplicas_FewerAreNeededBeforeTheyGo()
    {
        var set = Running(members: 5);
        var master = Master(0, 9);
        set = set.With(master with { Settings = master.Settings.SetItem("min-replicas-to-write", "3") });

        Assert.Contains("d0:1: min-replicas-to-write 3 -> 1", Steps(SentinelDrainPlanner.Plan(
            set, Declared(members: 5), Declared() with { MinReplicas = 1 })));
    }

    [Fact]
    public void Plan_TheStayingSentinelsAreAMajorityButNoQuorum_Refused()
    {
        var before = Declared(quorum: 3);
        var declared = before with { Sentinels = before.Sentinels.SetItem(2, new DeclaredMember("t", "t:2")) };

        Assert.Equal(["RI3541"], Refusals(SentinelDrainPlanner.Plan(Running(), before, declared)));
    }

    [Fact]
    public void Plan_AllAreReplaced_Refused()
    {
        var others = new DeclaredSet("cache", [new DeclaredMember("x", "x:1"), new DeclaredMember("y", "y:1")],
            [new DeclaredMember("sentinel-0", "s0:2"), new DeclaredMember("t", "t:2"), new DeclaredMember("u", "u:2")],
            2);

        Assert.Equal(["RI3541", "RI3541"], Refusals(SentinelDrainPlanner.Plan(Running(), Declared(), others)));
    }

    [Fact]
    public void Plan_NobodyAnswersOrAFailoverIsOnItsWay_Waits()
    {
        var silent = Running(members: 4).Each(one => new ObservedSentinel(one.Endpoint) { Problem = "no" });
        var failing = Running(members: 4).Each(one => one with { MasterFlags = ["master", "failover_in_progress"] });

        Assert.Equal(["RI3540"], Waits(SentinelDrainPlanner.Plan(silent, Declared(members: 4), Declared())));
        Assert.Contains("RI3503", Waits(SentinelDrainPlanner.Plan(failing, Declared(members: 4), Declared())));
    }

    /// <summary>It isn't promoted, and all have heard so.</summary>
    private static ObservedSet Quiet(ObservedSet set, int index)
    {
        var server = set.Servers.First(one => one.RunId == $"d{index}");
        return set.With(server with
        {
            Priority = 0,
            Settings = server.Settings.SetItem("replica-priority", "0"),
        }).Each(one => one with
        {
            Replicas = [.. one.Replicas.Select(other => other.Id == $"d{index}" ? other with { Priority = 0 } : other)],
        });
    }

    private static IEnumerable<string> Steps(SentinelSetPlan plan) =>
        Assert.IsType<SentinelSetPlan.Steps>(plan).All.Select(step => SentinelSetStepText.Format(step, name => name));

    private static IEnumerable<string> Refusals(SentinelSetPlan plan) =>
        Assert.IsType<SentinelSetPlan.Refused>(plan).Reasons.Select(one => one.Code);

    private static IEnumerable<string> Waits(SentinelSetPlan plan) =>
        Assert.IsType<SentinelSetPlan.NotReady>(plan).Reasons.Select(one => one.Code);
}
