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

    [Fact]
    public void Plan_ShardWithOnlyEmptyReplicas_LeavesItsSlotsUnserved()
    {
        var plan = Plan(
            new Scene { Down = [.. s_lost], Changes = { ["c-0-1"] = "db0:keys=0", ["c-0-2"] = "db0:keys=0" } });

        Assert.Equal("c-1-1", Assert.Single(plan.Promotions).Replica.Name);
        Assert.Equal("0-5000", $"{plan.Unserved}");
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

    [Fact]
    public void Plan_SurvivorDoesNotAnswer_IsRefused() =>
        Assert.Equal("RI5153", Scene.Refusal(() => Plan(new Scene { Down = [.. s_lost, "c-0-2"] })));

    [Fact]
    public void Plan_HealthyCluster_HasNoWork()
    {
        var scene = new Scene();

        Assert.False(ClusterRecovery.Plan(scene.Views, [], scene.Infos).HasWork);
    }

    [Fact]
    public void MayRaiseEpochs_OpenSlot_IsFalse()
    {
        Assert.True(ClusterRecovery.MayRaiseEpochs(new Scene().Views));
        Assert.False(ClusterRecovery.MayRaiseEpochs(new Scene { OpenSlot = $"[7->-{new string('b', 40)}]" }.Views));
    }

    private static ClusterRecovery Plan(Scene scene) => ClusterRecovery.Plan(scene.Views, s_lost, scene.Infos);
}
