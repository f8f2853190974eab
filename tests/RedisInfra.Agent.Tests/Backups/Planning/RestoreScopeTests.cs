using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Tests.Backups.Planning;

public sealed class RestoreScopeTests
{
    private static readonly RestorePlan s_plan = new("backup one", TimeSpan.Zero, 0) { Id = "one" };

    /// <summary>Each shard is given as the keyspace of its INFO. Shards are separated by a bar.</summary>
    [Theory]
    [InlineData("db0:keys=90|db0:keys=90|db0:keys=90", "db0:keys=80|db0:keys=99|", "`shards: [2]`")]
    [InlineData("db0:keys=90|db0:keys=90|db0:keys=90", "db0:keys=9|db0:keys=45|db0:keys=44", "`shards: [0, 2]`")]
    [InlineData("db0:keys=90|db0:keys=2", "db0:keys=90|db0:keys=2", null)]
    [InlineData("db0:keys=90|", "db0:keys=90|", null)]
    [InlineData("db0:keys=90,expires=88", "db0:keys=2", null)]
    [InlineData("db0:keys=90,expires=90|db0:keys=9", "|db0:keys=9", "`shards: [0]`")]
    [InlineData("db0:keys=90\ndb3:keys=9", "db0:keys=90\ndb3:keys=1", "`databases: [3]`")]
    [InlineData("db0:keys=90\ndb3:keys=9", "db0:keys=1", "`shards: [0]`")]
    [InlineData("db0:keys=9\ndb1:keys=9|db0:keys=9", "db0:keys=9|db0:keys=9", "`shards: [0]` and `databases: [1]`")]
    [InlineData("db0:keys=90", "db0:keys=30|db0:keys=3|db0:keys=30", "`shards: [1]`")]
    public void Compare_Always_PrintsTheLinesForWhatLooksEmptied(string backup, string now, string? lines)
    {
        var found = Shards(now);

        var finding = OccupiedServers.Compare(Settings(found.Count), found, Files(backup)).SingleOrDefault();

        var remedy = lines is null ? null : $"To fill only these, add {lines} to restore, and run up again.";
        Assert.Equal(remedy, finding?.Remedy);
    }

    [Fact]
    public void ShardKeys_MasterIsAbsentOrLoading_IsLeftOut()
    {
        (string, InfoText)[] pods =
        [
            ("orders-0-0", InfoText.Parse("role:slave")),
            ("orders-1-0", InfoText.Parse("role:master\nloading:1")),
            ("orders-2-0", InfoText.Parse("role:master\ndb0:keys=1")),
            ("orders-9-0", InfoText.Parse("role:master")),
        ];

        Assert.Equal("orders-2", Assert.Single(ShardKeys.From(Settings(shards: 3), pods)).Name);
    }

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
        var manifest = new BackupManifest(1, default, "", BackupTopology.Cluster, "", false, Files("db0:keys=1"));

        var plan = new RestoreScope { Shards = [2, 0] }.Narrow(s_plan, Settings(shards: 3), manifest);
        var refusal = Assert.Throws<DiagnosticException>(
            () => new RestoreScope { Databases = [3] }.Narrow(s_plan, Settings(shards: 1), manifest));

        Assert.Equal("the keys of shards 0, 2 from backup one", plan.Summary);
        Assert.Contains(plan.Warnings, warning => warning.Contains("other shards lack keys too"));
        Assert.Contains("has no keys in database 3", refusal.Message);
        Assert.Same(s_plan, new RestoreScope().Narrow(s_plan, Settings(shards: 3), manifest));
    }

    private static List<ShardKeys> Shards(string keyspaces) =>
        [.. keyspaces.Split('|').Select((keyspace, i) => ShardKeys.From($"orders-{i}", InfoText.Parse(keyspace)))];

    private static List<BackupFile> Files(string keyspaces) => Shards(keyspaces).ConvertAll(
        shard => new BackupFile("", 0, "", 0)
        {
            Shard = shard.Name,
            Databases = shard.Databases,
            PersistentKeys = shard.PersistentKeys,
        });

    private static BackupSettings Settings(int shards)
    {
        var servers = Enumerable.Range(0, shards).Select(i => new BackupServer($"orders-{i}", $"orders-{i}-0.shop", 1));
        return new("shop/orders", BackupTopology.Cluster, [.. servers], "redis:8", "folder", new(Last: 1))
        {
            Restore = new(),
        };
    }
}
