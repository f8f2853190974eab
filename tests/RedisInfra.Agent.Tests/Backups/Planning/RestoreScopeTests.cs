using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Tests.Backups.Planning;

public sealed class RestoreScopeTests
{
    private static readonly RestorePlan s_plan = new("backup one", TimeSpan.Zero, 0) { Id = "one" };

    [Fact]
    public void Check_UnknownNumbers_AreAllReported()
    {
        var scope = new RestoreScope { Shards = [2, 3], Databases = [0, 1] };

        Assert.Equal(
            [
                "There is no shard 3: the deployment has 3 shards.",
                "There is no database 1: the deployment has 1 database.",
            ],
            scope.Check(Settings(shards: 3)).Select(finding => finding.Text));
    }

    [Fact]
    public void Narrow_Always_SaysWhatIsFilled_AndRefusesDatabasesThatTheBackupLacks()
    {
        BackupFile[] files = [new("", 0, "", 1) { Databases = [0] }];
        var manifest = new BackupManifest(default, "", BackupTopology.Cluster, "", false, files);

        var plan = new RestoreScope { Shards = [2, 0] }.Narrow(s_plan, Settings(shards: 3), manifest);
        var refusal = Assert.Throws<DiagnosticException>(
            () => new RestoreScope { Databases = [3] }.Narrow(s_plan, Settings(shards: 1), manifest));

        Assert.Equal("the keys of shards 0, 2 from backup one", plan.Summary);
        Assert.Contains(plan.Warnings, warning => warning.Contains("other shards lack keys too"));
        Assert.Contains("has no keys in database 3", refusal.Message);
        Assert.Same(s_plan, new RestoreScope().Narrow(s_plan, Settings(shards: 3), manifest));
    }

    private static BackupSettings Settings(int shards)
    {
        var servers = Enumerable.Range(0, shards).Select(i => new BackupServer($"orders-{i}", $"orders-{i}-0.shop", 1));
        return new("shop/orders", BackupTopology.Cluster, [.. servers], "redis:8", "folder", new(Last: 1))
        {
            Restore = new(),
        };
    }
}
