using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Rollout;

/// <summary>Servers without an AOF, which have to save their keys before they restart.</summary>
public sealed partial class DataCheckTests
{
    [Theory]
    [InlineData(AgentOutcome.Unavailable, "ok")]
    [InlineData(AgentOutcome.Done, "err")]
    public async Task Update_FirstAofCannotBeWritten_IsRefused(AgentOutcome outcome, string status)
    {
        var report = FakeKubernetes.Reporting(
            "role:master\ndb0:keys=5\naof_enabled:0\naof_rewrite_in_progress:0\naof_rewrite_scheduled:0\n"
            + $"aof_last_bgrewrite_status:{status}");
        _cluster.Agent = (_, call) => call is AgentCall.RewriteAof ? new AgentReply(outcome) : report;
        var inputs = await CheckAsync(Inputs());

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync(inputs));

        Assert.StartsWith("RI4814 ", refused.Message);
    }

    [Fact]
    public async Task Check_FinalSnapshotMayTakeTooLong_Warns()
    {
        const string Info = "role:master\ndb0:keys=5\nrdb_last_bgsave_status:ok\nrdb_last_bgsave_time_sec:600";
        _cluster.Agent = (_, _) => AgentReply.Done with { Server = new(Info, "", SavesSnapshots: true, 0) };

        await CheckAsync(Inputs());

        Assert.Contains(_engine.Lines, line => line.Message.StartsWith("RI4672 cache-0"));
    }
}
