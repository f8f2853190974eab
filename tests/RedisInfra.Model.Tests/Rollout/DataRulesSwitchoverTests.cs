using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Tests.Rollout;

/// <summary>A master that restarts switches over to a replica, so that replica must have its keys.</summary>
public sealed class DataRulesSwitchoverTests
{
    private const long Limit = 256 << 20;
    private const long MaxMemory = 160 << 20;
    private const int Offset = 50_000;

    private static readonly DeclaredServers s_declared =
        new() { Limit = Limit, MaxMemory = MaxMemory, Persists = true, HasReplicas = true };

    [Theory]
    [InlineData(0, 0, "")]
    [InlineData(0, 999, "")]
    [InlineData(-200, 0, "")]
    [InlineData(0, 0, "cluster_enabled:1")]
    public void FindRisks_ReplicaLacksKeys_NeedsConsent(int bytesAhead, int keys, string fields)
    {
        var risk = Assert.Single(FindRisks(Master(), Replica(bytesAhead, keys, fields) with { Restarts = false }));

        Assert.Equal(RiskKind.Loss, risk.Kind);
        Assert.Equal("RI4953", risk.Finding.Code);
        Assert.Contains("q-0 must restart with 1,000 keys, and its replica q-1 has only", risk.Finding.Text);
        Assert.Contains("#resynchronize-a-replica", risk.Finding.Remedy);
    }

    [Theory]
    [InlineData(0, 1000, "")]
    [InlineData(0, 1001, "")]
    [InlineData(-20_000, 500, "")] // The replica lags behind many writes.
    [InlineData(20_000, 500, "")] // Keys have expired since the master was asked.
    [InlineData(0, 0, "master_link_status:down")]
    [InlineData(0, 0, "loading:1")]
    [InlineData(0, 0, "master_replid:other")]
    [InlineData(0, 0, "mem_cluster_slot_import:4096")]
    public void FindRisks_NoKeyIsProvablyMissing_FindsNone(int bytesAhead, int keys, string fields) =>
        Assert.Empty(FindRisks(Master(), Replica(bytesAhead, keys, fields)));

    [Fact]
    public void FindRisks_OnlyTheReplicaRestarts_FindsNone() =>
        Assert.Empty(FindRisks(Master() with { Restarts = false }, Replica(0, 0, "")));

    [Fact]
    public void FindRisks_MasterStillDeletesMigratedKeys_FindsNone() =>
        Assert.Empty(FindRisks(Master("cluster_slot_migration_active_trim_running:1"), Replica(0, 500, "")));

    private static IReadOnlyList<Risk> FindRisks(params RunningServer[] servers) =>
        DataRules.FindRisks("q", s_declared, servers);

    private static RunningServer Master(string? clusterInfo = null) =>
        Server("q-0", $"role:master\nmaster_repl_offset:{Offset}\ndb0:keys=1000,expires=0", clusterInfo);

    private static RunningServer Replica(int bytesAhead, int keys, string fields)
    {
        var link = $"role:slave\nmaster_link_status:up\nmaster_repl_offset:{Offset + bytesAhead}";
        return Server("q-1", $"{link}\ndb0:keys={keys},expires=0\n{fields}", clusterInfo: null);
    }

    private static RunningServer Server(string name, string fields, string? clusterInfo)
    {
        var info = $"master_replid:a\nmaxmemory:{MaxMemory}\naof_enabled:1\naof_last_write_status:ok\n{fields}";
        var report = new ServerReport(info, "", SavesSnapshots: false, Databases: 0) { ClusterInfo = clusterInfo };
        var pod = new PodData(name, IsEphemeral: false, WasReady: true, ServerData.From(report));
        return new(pod, Durability.Volume, Limit, MaxMemory);
    }
}
