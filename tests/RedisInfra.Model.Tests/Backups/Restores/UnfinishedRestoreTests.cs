using RedisInfra.Contract.Backups;
using RedisInfra.Model.Backups.Restores;

namespace RedisInfra.Model.Tests.Backups.Restores;

public sealed class UnfinishedRestoreTests
{
    [Theory]
    [InlineData(false, false, "with all shards in restore.shards.")]
    [InlineData(true, false, "with the same restore.shards.")]
    [InlineData(false, true, "with the same restore.databases.")]
    [InlineData(true, true, "with the same restore.shards and restore.databases.")]
    public void Removed_AnyScope_AdvisesARestoreOfTheSameKeys(bool hasShards, bool hasDatabases, string advice)
    {
        var scope = new RestoreScope { Shards = hasShards ? [1] : [], Databases = hasDatabases ? [2] : [] };

        var warning = UnfinishedRestore.Removed("prod/cache", "backup one", scope, ["cache-0"], haveAllAnswered: true);

        Assert.EndsWith(advice, warning!.Remedy);
    }
}
