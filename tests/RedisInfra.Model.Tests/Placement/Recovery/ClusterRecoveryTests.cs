using RedisInfra.Model.Placement.Recovery;

namespace RedisInfra.Model.Tests.Placement.Recovery;

public sealed class ClusterRecoveryTests
{
    private static readonly string[] s_lost = ["c-0-0", "c-1-0"];

    [Theory]
    [InlineData("", "c-0-1")]
    [InlineData("slave_repl_offset:200", "c-0-2")]
    [InlineData("slave_repl_offset:200\ndb0:keys=0", "c-0-1")]
    [InlineData("slave_repl_offset:200\nmaster_replid:older\nmaster_link_down_since_seconds:900", "c-0-1")]
    public void Plan_TwoMastersLost_PromotesTheNewestCopyOfEach(string secondReplica, string promoted)
    {
        var plan = Plan(new Scene { Down = [.. s_lost], Changes = { ["c-0-2"] = secondReplica } });

        Assert.Equal($"{promoted} c-1-1", string.Join(' ', plan.Promotions.Select(step => step.Replica.Name)));
        Assert.True(plan.Unserved.IsEmpty);
    }

    [Theory]
    [InlineData("master_link_down_since_seconds:-1")]
    [InlineData("slave_repl_offset:1")]
    [InlineData("master_sync_in_progress:1")]
    public void Plan_ReplicasMayHaveLostTheirKeys_LeavesTheirSlotsUnserved(string sign)
    {
        var empty = $"db0:keys=0\n{sign}";

        var plan = Plan(new Scene { Down = [.. s_lost], Changes = { ["c-0-1"] = empty, ["c-0-2"] = empty } });

        Assert.Equal("c-1-1", Assert.Single(plan.Promotions).Replica.Name);
        Assert.Equal("0-5000", $"{plan.Unserved}");
    }

    [Theory]
    [InlineData(40, "for at least 40.0 s")]
    [InlineData(-1, "or stepped down as a master, so it may lack any number of writes")]
    public void Plan_ReplicaIsPromoted_SaysHowOldItsDataIsOrWarns(int linkDownSeconds, string ending)
    {
        var link = $"master_link_down_since_seconds:{linkDownSeconds}";

        var plan = Plan(new Scene { Down = [.. s_lost], Changes = { ["c-0-1"] = link, ["c-0-2"] = link } });

        Assert.EndsWith(ending, $"{plan.Promotions[0].Facts}");
    }

    [Fact]
    public void Plan_ShardWasEmpty_PromotesAReplicaAndSaysThatItIsEmpty()
    {
        var plan = Plan(
            new Scene { Down = [.. s_lost], Changes = { ["c-0-1"] = "db0:keys=0", ["c-0-2"] = "db0:keys=0" } });

        Assert.Equal("c-0-1 without keys: 0-5000, c-1-1 with keys: 5001-10000", plan.Summary);
        Assert.True(plan.Unserved.IsEmpty);
    }

    [Theory]
    [InlineData("c-0-2", false)]
    [InlineData("c-2-2", true)]
    public void Plan_StoppedSurvivorHasNoDataOfALostShard_GoesOn(string pod, bool hasData) =>
        Assert.Equal(2, Plan(new Scene { Down = [.. s_lost, pod], Stopped = { [pod] = hasData } }).Promotions.Length);

    [Theory]
    [InlineData("c-0-2")]
    [InlineData("c-2-2")]
    public void Plan_StoppedSurvivorMayHaveNewerData_IsRefused(string pod)
    {
        var scene = new Scene { Down = [.. s_lost, pod], Stopped = { [pod] = true }, Strays = { [pod] = 0 } };

        Assert.Equal("RI5153", Scene.Refusal(() => Plan(scene)));
    }

    [Fact]
    public void Plan_UnreachableMasterIsNoDeclaredPod_IsRefused()
    {
        var scene = new Scene { Down = [.. s_lost] };
        var declared = scene.Views with { Views = scene.Views.Views.RemoveAt(0) };

        Assert.Equal("RI5153", Scene.Refusal(() => ClusterRecovery.Plan(declared, ["c-1-0"], scene.Reports)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Plan_NothingLeftToPromote_RaisesTheEpochsIfTheSurvivorsServe(bool isStateOk)
    {
        List<string> lost = [.. s_lost, "c-0-1", "c-0-2", "c-1-1", "c-1-2"];
        var scene = new Scene { Down = lost, IsStateOk = isStateOk };

        Assert.Equal(isStateOk, ClusterRecovery.Plan(scene.Views, lost, scene.Reports).HasWork);
    }

    [Fact]
    public void Plan_LostMasterAnswersOrIsHeard_IsRefused()
    {
        Scene[] scenes =
        [
            new(),
            new() { Down = [.. s_lost], IsNoticed = false },
            new() { Down = [.. s_lost], Changes = { ["c-0-2"] = "master_link_status:up" } },
        ];

        Assert.All(scenes, scene => Assert.Equal("RI5152", Scene.Refusal(() => Plan(scene))));
    }

    /// <summary>Without brackets, CLUSTER NODES lists the slot as owned.</summary>
    [Fact]
    public void Plan_SurvivorOwnsASlotOfALostMaster_IsRefused() =>
        Assert.Equal("RI5154", Scene.Refusal(() => Plan(new Scene { Down = [.. s_lost], OpenSlot = "7" })));

    [Fact]
    public void Plan_SurvivorDoesNotAnswer_IsRefused() =>
        Assert.Equal("RI5153", Scene.Refusal(() => Plan(new Scene { Down = [.. s_lost, "c-0-2"] })));

    [Fact]
    public void Plan_HealthyCluster_HasNoWork()
    {
        var scene = new Scene();

        Assert.False(ClusterRecovery.Plan(scene.Views, [], scene.Reports).HasWork);
    }

    [Fact]
    public void MayRaiseEpochs_OpenSlot_IsFalse()
    {
        Assert.True(ClusterRecovery.MayRaiseEpochs(new Scene().Views));
        Assert.False(ClusterRecovery.MayRaiseEpochs(new Scene { OpenSlot = $"[7->-{new string('b', 40)}]" }.Views));
    }

    private static ClusterRecovery Plan(Scene scene) => ClusterRecovery.Plan(scene.Views, s_lost, scene.Reports);
}
