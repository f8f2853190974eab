namespace RedisInfra.Model.Tests.Health.Rules;

public sealed class DataRiskTests
{
    private readonly TestDeployment _cache = new();

    [Theory]
    [InlineData("aof_last_write_status:err")]
    [InlineData("aof_last_bgrewrite_status:err")]
    [InlineData("rdb_last_bgsave_status:err")]
    public void Evaluate_SaveHasFailed_IsAtRisk(string info)
    {
        _cache.ChangePod(0, pod => pod with { Agent = TestDeployment.Reply(new() { Info = info }) });

        _cache.AssertFindings("RI4947 AtRisk Warn cache-0");
    }

    [Fact]
    public void Evaluate_MemoryGuardKeepsGivingUpSaves_IsAtRisk()
    {
        var reply = TestDeployment.Reply(new() { MemoryGuard = new() { FailedAttempts = 2 } });
        _cache.ChangePod(0, pod => pod with { Agent = reply });

        _cache.AssertFindings("RI4957 AtRisk Warn cache-0");
    }

    [Fact]
    public void Evaluate_WebhookHasLoweredTheMemoryLimit_IsAtRisk()
    {
        var reply = TestDeployment.Reply(new() { LoweredLimit = new(Declared: 512 << 20, Actual: 256 << 20) });
        _cache.ChangePod(0, pod => pod with { Agent = reply });

        _cache.AssertFindings("RI4957 AtRisk Warn cache-0");
    }

    [Fact]
    public void Evaluate_ForeignMasterHasTheLabels_FailsTheUpdate()
    {
        _cache.AddPod(_cache.Pod(1) with { Name = "copy", Workload = null, Agent = TestDeployment.Master(keys: 1) });

        _cache.AssertFindings("RI4922 Failing Fail copy");
    }
}
