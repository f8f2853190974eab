using RedisInfra.Contract.Pods;

namespace RedisInfra.Model.Tests.Health.Rules;

/// <summary>A replica's keys are compared with its master's keys, which are counted at another moment.</summary>
public sealed class ReplicaRulesTests
{
    private const string Linked = "master_link_status:up";
    private const string Differs = "RI4953 AtRisk Warn cache-1";

    private readonly TestDeployment _cache = new(replicas: 2);

    [Theory]
    [InlineData(0, 0)]
    [InlineData(0, 1009)]
    [InlineData(0, 1011)]
    [InlineData(14, 0)] // Only a PING fits in between.
    [InlineData(-200, 0)]
    [InlineData(200, 500)]
    [InlineData(200, 2000)]
    public void Evaluate_LagCannotExplainTheKeysOfAReplica_IsAtRisk(int bytesAhead, int keys)
    {
        Report(bytesAhead, keys, Linked);

        _cache.AssertFindings(Differs);
    }

    [Theory]
    [InlineData(0, 1010, Linked)]
    [InlineData(18, 0, Linked)] // The replica has already executed a FLUSHALL.
    [InlineData(-18, 9000, Linked)] // The master has just flushed one of two databases.
    [InlineData(-200, 1000, Linked)]
    [InlineData(200, 1000, Linked)]
    [InlineData(0, 0, "master_link_status:down")]
    [InlineData(0, 0, $"{Linked}\nloading:1")]
    [InlineData(0, 0, $"{Linked}\nmaster_replid:other")]
    [InlineData(0, 0, $"{Linked}\ncluster_enabled:1")] // It isn't known whether slots move.
    public void Evaluate_KeysOfAReplicaCanBeExplained_IsOk(int bytesAhead, int keys, string fields)
    {
        Report(bytesAhead, keys, $"{fields}\ndb1:keys=0,expires=0");

        _cache.AssertFindings();
    }

    private void Report(int bytesAhead, int keys, string fields)
    {
        const int Offset = 50_000;
        Report(0, $"role:master\nmaster_repl_offset:{Offset}\ndb0:keys=1010,expires=0");
        Report(1, $"role:slave\nslave_repl_offset:{Offset + bytesAhead}\ndb0:keys={keys},expires=0\n{fields}");
    }

    private void Report(int ordinal, string info)
    {
        var reply = TestDeployment.Reply(new HealthReport { Info = $"master_replid:a\n{info}" });
        _cache.ChangePod(ordinal, pod => pod with { Agent = reply });
    }
}
