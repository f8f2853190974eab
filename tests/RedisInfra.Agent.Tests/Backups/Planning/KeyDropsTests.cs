using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups.Format;

namespace RedisInfra.Agent.Tests.Backups.Planning;

public sealed class KeyDropsTests
{
    private static readonly string[] s_three = ["0-5460", "5461-10922", "10923-16383"];

    private static readonly string[] s_eight =
        [.. Enumerable.Range(0, 8).Select(shard => $"{shard * 2048}-{(shard * 2048) + 2047}")];

    [Theory]
    [InlineData(1000, 500, false)]
    [InlineData(1000, 499, true)]
    [InlineData(3, 1, true)]
    [InlineData(2, 1, false)]
    [InlineData(1, 0, true)]
    [InlineData(0, 0, false)]
    public void Find_OneServer_NeedsOverHalfOfTheKeysWithoutATtl(long before, long after, bool isDrop) =>
        Assert.Equal(isDrop, KeyDrops.Find(Pool(null, before), Pool(null, after), []) is not null);

    [Fact]
    public void Find_OneShardOfThreeIsEmptied_NamesIt() => Assert.Equal(
        "shard-2 had 674 keys without a TTL, of which none is left",
        KeyDrops.Find(Cluster(s_three, 679, 666, 674), Cluster(s_three, 900, 900, 0), []));

    [Fact]
    public void Find_SmallDatabaseIsEmptied_NamesIt()
    {
        var after = Pool(null, 9000);
        var file = after.Files[0] with { PersistentKeys = new Dictionary<int, long> { [0] = 9000, [3] = 5 } };

        Assert.StartsWith("database 3 of shard-0 had 5", KeyDrops.Find(after with { Files = [file] }, after, []));
    }

    [Fact]
    public void Find_KeysOnlyMove_FindsNothing()
    {
        var skewed = Cluster(s_eight, 0, 1, 0, 0, 0, 9000, 0, 2);

        Assert.Null(KeyDrops.Find(Cluster(s_three, 1, 9000, 2), skewed, []));
        Assert.Null(KeyDrops.Find(skewed, Cluster(s_three, 1, 9000, 2), []));
        Assert.Null(KeyDrops.Find(Pool("a", 900, 10), Pool("b", 10, 900), []));
        Assert.Null(KeyDrops.Find(Pool(null, 900), Cluster(s_three, 300, 300, 300), []));
        Assert.Null(KeyDrops.Find(Cluster(s_three, 300, 300, 300), Pool("a", 100, 800), []));
    }

    [Fact]
    public void Find_KeysMoveAndDisappear_FindsTheDrop()
    {
        Assert.NotNull(KeyDrops.Find(Cluster(s_three, 800, 800, 800), Cluster(s_eight, 0, 0, 1, 9, 9, 999, 9, 9), []));
        Assert.NotNull(KeyDrops.Find(Pool("a", 900, 900), Pool("b", 100, 100, 100), []));
        Assert.NotNull(KeyDrops.Find(Cluster(s_three, 300, 300, 300), Pool(null, 0), []));
        Assert.NotNull(KeyDrops.Find(Pool("a", 900, 900), Pool("b", 300, 300, 300), [new("shard-1", 0, 256, 256)]));
    }

    [Theory]
    [InlineData(9000, 256, 256, true)]
    [InlineData(9000, 256, 153, true)]
    [InlineData(9000, 256, 152, false)]
    [InlineData(9000, 4, 4, false)]
    [InlineData(9000, 0, 0, false)]
    [InlineData(4, 4, 3, true)]
    [InlineData(4, 4, 2, false)]
    public void Find_NewKeysHideTheDrop_BelievesOnlyAClearSample(long keys, int size, int gone, bool isDrop) =>
        Assert.Equal(
            isDrop, KeyDrops.Find(Pool(null, keys), Pool(null, keys), [new("shard-0", 0, size, gone)]) is not null);

    [Theory]
    [InlineData("noeviction", "db0:keys=100,expires=99\ndb2:keys=5,expires=0", "0 2")]
    [InlineData("volatile-lru", "db0:keys=101,expires=100\ndb1:keys=5,expires=5", "")]
    [InlineData("allkeys-lru", "db0:keys=100,expires=0", "")]
    public void Sample_OfACache_IsNotTaken(string policy, string keyspace, string databases) => Assert.Equal(
        databases,
        string.Join(' ', KeySample.DatabasesOf(new(new("a", "a", 1), $"maxmemory_policy:{policy}\n{keyspace}"))));

    private static BackupManifest Pool(string? ring, params long[] keys) =>
        new(default, "shop/orders", BackupTopology.Twemproxy, "", false, [.. keys.Select(FileOf)]) { Ring = ring };

    private static BackupManifest Cluster(string[] slots, params long[] keys) => new(
        default, "shop/orders", BackupTopology.Cluster, "", false,
        [.. keys.Select((count, shard) => FileOf(count, shard) with { Slots = slots[shard] })]);

    private static BackupFile FileOf(long keys, int shard) => new($"shard-{shard}.rdb", 1, "", keys)
    {
        Shard = $"shard-{shard}",
        PersistentKeys = new Dictionary<int, long> { [0] = keys },
    };
}
