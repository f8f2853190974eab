using RedisInfra.Model.Rollout;

namespace RedisInfra.Model.Tests.Rollout;

public sealed class RolloutPlanTests
{
    [Fact]
    public void Order_ReplicasFirst_OneShardAfterAnother()
    {
        RolloutPod[] pods =
        [
            new("a-1-0", 1, IsReady: true, IsMaster: true), new("a-0-10", 0, IsReady: true, IsMaster: false),
            new("a-0-9", 0, IsReady: true, IsMaster: true), new("a-0-0", 0, IsReady: true, IsMaster: false),
            new("a-1-1", 1, IsReady: true, IsMaster: false), new("a-2-0", 2, IsReady: false, IsMaster: false),
        ];

        Assert.Equal(
            ["a-2-0", "a-0-10", "a-0-0", "a-0-9 (master)", "a-1-1", "a-1-0 (master)"],
            RolloutPlan.Order(pods).Select(pod => $"{pod}"));
    }
}
