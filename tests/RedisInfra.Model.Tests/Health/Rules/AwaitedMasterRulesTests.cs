using RedisInfra.Contract.Pods;
using RedisInfra.Model.Health.Declared;

namespace RedisInfra.Model.Tests.Health.Rules;

public sealed class AwaitedMasterRulesTests
{
    private readonly TestDeployment _cache = new(replicas: 3);

    [Fact]
    public void Evaluate_ReplicaAwaitsItsMaster_IsFailing()
    {
        var reply = TestDeployment.Reply(new HealthReport { AwaitedMaster = new("cache-1", "it is behind") });
        _cache.ChangePod(0, pod => pod with { Agent = reply });

        _cache.AssertFindings("RI5113 Failing Warn cache-0");
    }

    [Fact]
    public void Evaluate_ShardOfAPoolAwaitsItsMaster_AdvisesTheNameOfTheDeployment()
    {
        var shard = new TestDeployment(name: "cache-beta-0", replicas: 2);
        shard.Declare(new DeclaredObject(Kinds.Deployment, "proxy") { Selector = TestDeployment.Labels("cache") });
        var reply = TestDeployment.Reply(new HealthReport { AwaitedMaster = new("cache-beta-0-1", "it is behind") });
        shard.ChangePod(0, pod => pod with { Agent = reply });

        Assert.Contains(shard.Evaluate().Findings, finding => $"{finding}".Contains("failover cache --lost"));
    }
}
