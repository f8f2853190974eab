using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Servers;

public sealed class DataLossTests
{
    private static readonly RedisStorage s_claims = new RedisStorage.Claims();
    private static readonly RedisStorage s_nfs = new RedisStorage.Nfs { Server = "nfs", Path = "/export" };

    /// <summary>What a preview says of each persistence, as a file.</summary>
    [Fact]
    public void Of_EveryPersistence_IsSaid()
    {
        (string Name, RedisPersistence Value)[] all =
        [
            ("none", RedisPersistence.None),
            ("rdb", RedisPersistence.Rdb()),
            ("rdb, no rule of one change", RedisPersistence.Rdb(new RedisSnapshotRule(TimeSpan.FromMinutes(1), 100))),
            ("aof everysec", RedisPersistence.Aof()),
            ("aof always", RedisPersistence.Aof(RedisAofSync.Always)),
            ("aof by the system", RedisPersistence.Aof(RedisAofSync.BySystem)),
            ("both", RedisPersistence.Both()),
        ];
        (string Name, RedisStorage Value)[] places =
            [("claims", s_claims), ("nfs", s_nfs), ("ephemeral", new RedisStorage.Ephemeral())];
        Snapshots.CheckText("data-loss", string.Join('\n', all.SelectMany(persistence => places.Select(
            place => $"{persistence.Name} on {place.Name}: {DataLoss.Describe(place.Value, persistence.Value)}"))));
    }

    [Fact]
    public void Of_BothAndAof_AreTheSame()
    {
        foreach (var sync in new[] { RedisAofSync.EverySecond, RedisAofSync.Always, RedisAofSync.BySystem })
        {
            Assert.Equal(
                DataLoss.Describe(s_claims, RedisPersistence.Aof(sync)),
                DataLoss.Describe(s_claims, RedisPersistence.Both(sync)));
        }
    }
}
