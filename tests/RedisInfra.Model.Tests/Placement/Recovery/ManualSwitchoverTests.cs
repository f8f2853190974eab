using RedisInfra.Model.Errors;
using RedisInfra.Model.Placement.Recovery;

namespace RedisInfra.Model.Tests.Placement.Recovery;

public sealed class ManualSwitchoverTests
{
    [Theory]
    [InlineData("c-1-0", "c-1-2")]
    [InlineData("c-1-1", "c-1-1")]
    public void Plan_MasterOrReplicaNamed_PromotesTheBestOrTheNamedReplica(string pod, string promoted)
    {
        var observation = new Scene { Changes = { ["c-1-2"] = "slave_repl_offset:200" } }.Observe();

        var plan = ManualSwitchover.Plan("c", observation, pod);

        Assert.Equal(("c-1-0", promoted), (plan.Master, plan.Replica));
        // All masters were on one node before, so the switchover adds no risk.
        Assert.Empty(plan.CrowdedAfterwards(observation));

        var pods = observation.Pods.Select(
            found => found.Name == promoted || found.Name == "c-2-0" ? found with { Node = "shared" } : found);
        Assert.Equal("node shared", $"{Assert.Single(plan.CrowdedAfterwards(observation with { Pods = [.. pods] }))}");
    }

    [Theory]
    [InlineData("c-1-1", "master_link_status:down", "RI3305")]
    [InlineData("c-1-1", "master_last_io_seconds_ago:50", "RI3305")]
    [InlineData("c-1-1", "db0:keys=3", "RI3305")]
    [InlineData("c-9-9", "", "RI6070")]
    [InlineData(null, "", "RI6070")]
    public void Plan_NoCurrentCopyNamed_IsRefused(string? pod, string change, string code)
    {
        var observation = new Scene { Changes = { ["c-1-1"] = change } }.Observe();

        Assert.Equal(code, Scene.Refusal(() => ManualSwitchover.Plan("c", observation, pod)));
    }

    [Fact]
    public void Plan_TheBestReplicaHasAWrongClock_PromotesAnother_AndRefusesItByName()
    {
        var scene = new Scene();
        scene.Changes["c-1-0"] = "server_time_usec:1000000";
        scene.Changes["c-1-2"] = "server_time_usec:32000000\nslave_repl_offset:200";
        var observation = scene.Observe();

        Assert.Equal("c-1-1", ManualSwitchover.Plan("c", observation, "c-1-0").Replica);
        Assert.Equal("RI4963", Scene.Refusal(() => ManualSwitchover.Plan("c", observation, "c-1-2")));
    }

    [Fact]
    public void Plan_AnIdleMasterIsDeclaredToPingRarely_AcceptsItsReplica()
    {
        var scene = new Scene { PingSeconds = 10, Changes = { ["c-1-1"] = "master_last_io_seconds_ago:9" } };

        Assert.Equal("c-1-1", ManualSwitchover.Plan("c", scene.Observe(), "c-1-1").Replica);
    }

    [Theory]
    [InlineData("c-1-0")]
    [InlineData("c-1-1")]
    public void Plan_AgentOfMasterOrReplicaTimesOut_DoesNotBlameTheData(string unreachable)
    {
        var observation = new Scene().Observe();
        var pods = observation.Pods.Select(pod => pod.Name == unreachable ? pod with { Agent = null } : pod);

        var code = Scene.Refusal(() => ManualSwitchover.Plan("c", observation with { Pods = [.. pods] }, "c-1-1"));

        Assert.Equal(PlacementErrors.SurvivorUnchecked.Code, code);
    }

    [Fact]
    public void Plan_OpenSlot_IsRefused()
    {
        var observation = new Scene { OpenSlot = $"[7->-{new string('b', 40)}]" }.Observe();

        Assert.Equal("RI5159", Scene.Refusal(() => ManualSwitchover.Plan("c", observation, "c-1-1")));
    }
}
