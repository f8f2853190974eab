using RedisInfra.Contract.Servers;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using static RedisInfra.Model.Tests.Sentinel.SetWorld;

namespace RedisInfra.Model.Tests.Sentinel;

public class SentinelSetPlannerTests
{
    [Fact]
    public void Plan_RunsAsDeclared_NothingToDo()
    {
        Assert.IsType<SentinelSetPlan.Settled>(Plan(Running()));
        Assert.IsType<SentinelSetPlan.Settled>(Plan(Running(master: 2)));
    }

    /// <summary>Servers by hostnames, Sentinels that name them by their IPs: the same processes.</summary>
    [Fact]
    public void Plan_RunsByOtherAddresses_IsAdopted()
    {
        var set = Running().Each(one => one with
        {
            Master = "10.0.0.1:1",
            Replicas = [new KnownInstance("10.0.0.2:1", "", []), new KnownInstance("10.0.0.3:1", "", [])],
        });
        set = set with
        {
            Servers =
            [
                .. set.Servers, Master(0) with { Endpoint = "10.0.0.1:1" },
                Follower(1, 0) with { Endpoint = "10.0.0.2:1" }, Follower(2, 0) with { Endpoint = "10.0.0.3:1" },
            ],
        };

        Assert.IsType<SentinelSetPlan.Settled>(Plan(set));
    }

    [Fact]
    public void Plan_FencedByATakeover_LeavesTheFence()
    {
        var fence = Master(0).Settings.SetItem("min-replicas-to-write", "99").SetItem("min-replicas-max-lag", "4711");

        Assert.Equal(["RI8012"], Refusals(Plan(Running().With(Master(0) with { Settings = fence }))));
    }

    [Fact]
    public void Plan_NobodyWatches_WaitsForTheAgents()
    {
        Assert.Equal(["RI3502", "RI3502", "RI3502"], Waits(Plan(Fresh(0, 0, 0))));
        Assert.Equal(["RI3502", "RI3502", "RI3502"], Waits(Plan(Fresh(0, 7, 0))));
    }

    [Fact]
    public void Plan_TwoMastersHaveKeys_Refused() => AssertUnexpectedKeys("masters: ", Plan(Fresh(3, 7, 0)));

    /// <summary>A restarted master without data must not get its replicas back.</summary>
    [Fact]
    public void Plan_ReplicasHaveKeysAndTheirMasterNone_TakesNoStep()
    {
        var set = Fresh(0, 0, 0).With(Follower(1, 0) with { IsLinkUp = false, ReplicationId = "old" });

        Assert.IsType<SentinelSetPlan.NotReady>(Plan(set));
    }

    [Fact]
    public void Plan_NobodyWatchesAndNotAllAnswer_Waits()
    {
        Assert.Contains("RI3540", Waits(Plan(Fresh(0, 0, 0).With(new ObservedServer("d2:1") { Problem = "no" }))));
        Assert.Contains("RI3540", Waits(Plan(Fresh(0, 0, 0).With(Master(2) with { IsLoading = true }))));
    }

    [Fact]
    public void Plan_SettingsDiffer_AreSetWhereTheyDo()
    {
        var declared = Declared() with { DownAfterMs = 4000, MinReplicas = 1 };
        var set = Running();
        set = set.With(set.Sentinels[0] with
        {
            Settings = set.Sentinels[0].Settings.SetItem("down-after-milliseconds", "4000"),
        });

        Assert.Equal(
        [
            "s1:2: down-after-milliseconds 5000 -> 4000", "s2:2: down-after-milliseconds 5000 -> 4000",
            "d0:1: min-replicas-to-write 0 -> 1", "d1:1: min-replicas-to-write 0 -> 1",
            "d2:1: min-replicas-to-write 0 -> 1",
        ], Steps(Plan(set, declared)));
    }

    [Fact]
    public void Plan_Grown_WaitsForTheNewOnesAndTheQuorumRisesWhenAllAreThere()
    {
        var declared = Declared(members: 4, sentinels: 5, quorum: 3);
        var set = Running().With(Master(3) with { ReplicationId = "own" })
            .With(new ObservedSentinel("s3:2") { Id = "s3" });
        var all = set.With(new ObservedSentinel("s4:2") { Id = "s4" });

        Assert.Contains("RI3540", Waits(Plan(set, declared)));
        Assert.Contains("s0:2: quorum 2 -> 3", Steps(Plan(all, declared)));
        AssertUnexpectedKeys("masters: ", Plan(set.With(Master(3, keys: 1)), declared));
    }

    [Fact]
    public void Plan_ADrainWasGivenUp_PriorityComesBack()
    {
        var one = Follower(2, 0) with { Priority = 0 };
        one = one with { Settings = one.Settings.SetItem("replica-priority", "0") };

        Assert.Equal(["d2:1: replica-priority 0 -> 100"], Steps(Plan(Running().With(one))));
    }

    [Fact]
    public void Plan_AReplicaHasNotCopiedItsMasterYet_ItStaysUnpromotable()
    {
        var one = Follower(2, 0) with { Priority = 0, IsLinkUp = false, Keys = 0 };
        one = one with { Settings = one.Settings.SetItem("replica-priority", "0") };

        Assert.IsNotType<SentinelSetPlan.Steps>(Plan(Running().With(one)));
    }

    [Fact]
    public void Plan_ItsAgentHasBarredAReplica_ItStaysUnpromotable()
    {
        var one = Follower(2, 0) with { Priority = 0 };
        var settings = one.Settings.SetItem("replica-priority", "0").SetItem(ElectionMark.Setting, ElectionMark.Title);

        Assert.IsNotType<SentinelSetPlan.Steps>(Plan(Running().With(one with { Settings = settings })));
    }

    [Fact]
    public void Plan_SentinelsAreGone_WaitsUntilTheAgentsHaveForgottenThem()
    {
        var set = WithoutReplica3(sentinels: 4).With(new ObservedSentinel("s3:2") { Problem = "no" });
        set = set.Each(sentinel => sentinel with
        {
            Sentinels = [.. sentinel.Sentinels.Select(other => Down(other, "s3"))],
        });

        Assert.Equal(["RI3507", "RI3509"], Waits(Plan(set)));
    }

    [Fact]
    public void Plan_AReplicaIsGone_ResetsTheNextSentinelOnlyWhenTheLastHasRecovered()
    {
        var set = WithoutReplica3();
        var reset = set.Sentinels[0] with { Sentinels = [], Replicas = [] };
        var withoutReplicas = reset with { Sentinels = [SetWorld.Sentinel(1), SetWorld.Sentinel(2)] };
        var withoutSentinels = reset with { Replicas = [Replica(1), Replica(2)] };
        var recovered = Running().Sentinels[0];

        Assert.Equal(["s0:2 forgets the replicas that are gone"], Steps(Plan(set)));
        Assert.Contains("RI3508", Waits(Plan(set.With(withoutReplicas))));
        Assert.Contains("RI3508", Waits(Plan(set.With(withoutSentinels))));
        Assert.Equal(["s1:2 forgets the replicas that are gone"], Steps(Plan(set.With(recovered))));
    }

    [Fact]
    public void Plan_AReplicaIsUnreachable_IsKeptWhileItIsDeclaredOrASentinelReachesIt()
    {
        var set = WithoutReplica3();
        var reachedByOne = set.With(Running(members: 4).Sentinels[1]);

        Assert.Contains("RI3540", Waits(Plan(set, Declared(members: 4))));
        Assert.Equal(["RI3540"], Waits(Plan(reachedByOne)));
    }

    [Fact]
    public void Plan_WhoLeavesStillAnswers_IsWaitedFor()
    {
        var declared = Declared();
        var before = Declared(members: 4);
        var set = Running(members: 4);

        var plan =
            SentinelSetPlanner.Plan(set, declared, SentinelDrainPlanner.Leaving(before.Members, declared.Members));

        Assert.Equal(["RI3536"], Waits(plan));
        Assert.Equal(["RI3536"], Refusals(Plan(set)));
    }

    [Fact]
    public void Plan_AnotherSet_Refused()
    {
        var foreign = Running().Each(one => one.Id == "s1"
            ? one with { Master = "x0:1", Replicas = [new KnownInstance("x1:1", "x1", [])] } : one);
        var undeclared = Running(sentinels: 5);
        var stranger = Running(master: 0).With(Follower(2, 0) with { Follows = "x0:1", ReplicationId = "x" })
            .With(Master(7) with { Endpoint = "x0:1", RunId = "x0", ReplicationId = "x" });

        Assert.Contains("RI3532", Refusals(Plan(foreign)));
        Assert.Equal(["RI3536", "RI3536"], Refusals(Plan(undeclared)));
        AssertUnexpectedKeys("which isn't declared", Plan(stranger));
    }

    [Fact]
    public void Plan_WrongPassword_Refused()
    {
        var server = Running().With(new ObservedServer("d1:1") { Problem = "AUTH: WRONGPASS", IsDenied = true });
        var sentinel = Running().With(new ObservedSentinel("s1:2") { Problem = "AUTH: WRONGPASS", IsDenied = true });

        Assert.Equal(["RI3002"], Refusals(Plan(server)));
        Assert.Equal(["RI3002"], Refusals(Plan(sentinel)));
    }

    /// <summary>Sentinel itself makes the old one a replica: that is waited for, and nothing is touched.</summary>
    [Fact]
    public void Plan_TwoMastersThatSentinelsKnow_Waits() =>
        Assert.Contains("RI3504", Waits(Plan(Running().With(Master(1, keys: 9)))));

    [Fact]
    public void Plan_AReplicaIsGoneAndTheMasterIsDisconnected_ForgetsNobodyYet()
    {
        var set = WithoutReplica3().Each(sentinel => sentinel with { MasterFlags = ["master", "disconnected"] });

        Assert.Contains("RI3503", Waits(Plan(set)));
    }

    [Fact]
    public void Plan_AllReplicasAreNeededForWrites_HasSteps()
    {
        Assert.IsType<SentinelSetPlan.Steps>(Plan(Running(), Declared() with { MinReplicas = 2 }));
    }

    [Fact]
    public void Plan_ReplicaIsAbsent_NeitherWaitsForItNorForgetsIt()
    {
        var declared = Declared(members: 4);

        Assert.IsType<SentinelSetPlan.Settled>(AbsentInstances.Plan(WithoutReplica3(), declared, [], ["data-3"]));
        Assert.IsType<SentinelSetPlan.NotReady>(AbsentInstances.Plan(WithoutReplica3(), declared, [], ["data-2"]));
    }

    [Fact]
    public void Plan_MasterIsAbsent_OnlyWaitsIfTheSentinelsMissItToo()
    {
        var set = Running().With(new ObservedServer("d0:1") { Problem = "no" });
        var down = set.Each(sentinel => sentinel with { MasterFlags = ["master", "s_down"] });

        Assert.IsType<SentinelSetPlan.Settled>(AbsentInstances.Plan(set, Declared(), [], ["data-0"]));
        Assert.IsType<SentinelSetPlan.NotReady>(AbsentInstances.Plan(down, Declared(), [], ["data-0"]));
    }

    /// <summary>A set whose fourth member is gone, and is down for every Sentinel.</summary>
    private static ObservedSet WithoutReplica3(int sentinels = 3) =>
        Running(members: 4, sentinels).With(new ObservedServer("d3:1") { Problem = "no" })
            .Each(sentinel => sentinel with { Replicas = [.. sentinel.Replicas.Select(other => Down(other, "d3"))] });

    private static KnownInstance Down(KnownInstance one, params string[] ids) =>
        ids.Contains(one.Id) ? one with { Flags = [.. one.Flags, "s_down"] } : one;

    private static SentinelSetPlan Plan(ObservedSet seen, DeclaredSet? declared = null) =>
        SentinelSetPlanner.Plan(seen, declared ?? Declared(), []);

    private static IEnumerable<string> Steps(SentinelSetPlan plan) =>
        Assert.IsType<SentinelSetPlan.Steps>(plan).All.Select(step => SentinelSetStepText.Format(step, name => name));

    private static void AssertUnexpectedKeys(string text, SentinelSetPlan plan)
    {
        var reason = Assert.Single(Assert.IsType<SentinelSetPlan.Refused>(plan).Reasons);
        Assert.Equal("RI3013", reason.Code);
        Assert.Contains(text, reason.Text);
    }

    private static IEnumerable<string> Refusals(SentinelSetPlan plan) =>
        Assert.IsType<SentinelSetPlan.Refused>(plan).Reasons.Select(one => one.Code);

    private static IEnumerable<string> Waits(SentinelSetPlan plan) =>
        Assert.IsType<SentinelSetPlan.NotReady>(plan).Reasons.Select(one => one.Code);
}
