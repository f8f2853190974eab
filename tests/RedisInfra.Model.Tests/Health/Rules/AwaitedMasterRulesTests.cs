using RedisInfra.Contract.Pods;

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
}
