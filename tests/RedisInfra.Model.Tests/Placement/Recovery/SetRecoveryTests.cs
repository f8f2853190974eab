using RedisInfra.Contract.Pods;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Placement.Recovery;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;

namespace RedisInfra.Model.Tests.Placement.Recovery;

/// <summary>The member s-0 and two of three Sentinels are lost.</summary>
public sealed class SetRecoveryTests
{
    private const string Replica = "role:slave\nmaster_link_status:down\ndb0:keys=5";

    [Fact]
    public void Plan_MasterLost_TellsTheSurvivorAboutAllLostHosts()
    {
        var plan = Plan(new HealthReport { Info = Replica }, "s_down")!;

        Assert.Equal("s-0.s w-0.w w-1.w", string.Join(' ', plan.Lost.Select(SetRecovery.HostOf)));
        Assert.Equal("s-1", Assert.Single(plan.Candidates).Pod);
        Assert.True(plan.HasCopy);
    }

    [Fact]
    public void Plan_OnlyAnEmptyReplicaLeft_HasNoCopy() =>
        Assert.False(Plan(new HealthReport { Info = $"{Replica}\ndb0:keys=0" }, "s_down")!.HasCopy);

    [Fact]
    public void Plan_SetWasEmpty_HasACopy()
    {
        const string Empty = $"{Replica}\ndb0:keys=0\nmaster_link_down_since_seconds:40\nslave_repl_offset:700";

        Assert.True(Plan(new HealthReport { Info = Empty }, "s_down")!.HasCopy);
    }

    [Theory]
    [InlineData("")]
    [InlineData($"{Replica}\nloading:1")]
    public void Plan_SurvivorIsStoppedOrLoads_IsRefused(string info) =>
        Assert.Equal("RI5153", Scene.Refusal(() => Plan(new HealthReport { Info = info }, "s_down")));

    [Fact]
    public void Summary_MasterHasEndedSinceThePlanWasShown_Differs() => Assert.NotEqual(
        Plan(new HealthReport { Info = "role:master", WriteError = "NOREPLICAS" }, "master")!.Summary,
        Plan(new HealthReport { Info = Replica }, "s_down")!.Summary);

    [Fact]
    public void Plan_SurvivingMaster_IsOnlyHelpedIfItRefusesWrites()
    {
        Assert.Null(Plan(new HealthReport { Info = "role:master" }, "master"));
        Assert.True(Plan(new HealthReport { Info = "role:master", WriteError = "NOREPLICAS" }, "master")!.HasCopy);
    }

    [Theory]
    [InlineData(Replica, "master")]
    [InlineData($"{Replica}\nmaster_link_status:up\nmaster_last_io_seconds_ago:1", "s_down")]
    public void Plan_SentinelOrReplicaHearsTheMaster_IsRefused(string info, string masterFlag) =>
        Assert.Equal("RI5152", Scene.Refusal(() => Plan(new HealthReport { Info = info }, masterFlag)));

    [Fact]
    public void Plan_SurvivorDoesNotAnswer_IsRefused() =>
        Assert.Equal("RI5153", Scene.Refusal(() => Plan(survivor: null, "s_down")));

    private static SetRecovery? Plan(HealthReport? survivor, string masterFlag)
    {
        var declared = new DeclaredSet(
            "s", [new("s-0", "s-0.s:6379"), new("s-1", "s-1.s:6379")],
            [new("w-0", "w-0.w:26379"), new("w-1", "w-1.w:26379"), new("w-2", "w-2.w:26379")], Quorum: 2);
        var sentinel = new ObservedSentinel("w-2.w:26379") { IsWatching = true, MasterFlags = [masterFlag] };
        var pod = new ObservedPod("s-1", "uid", new Dictionary<string, string>())
        {
            IsReady = true,
            Agent = survivor is null ? null : AgentReply.Done with { Health = survivor },
        };
        return SetRecovery.Plan(
            new ObservedTopology.SentinelSet(declared, new ObservedSet("s", [sentinel], [])),
            new Observation(DateTimeOffset.UnixEpoch) { Pods = [pod] }, ["s-0", "w-0", "w-1"]);
    }
}
