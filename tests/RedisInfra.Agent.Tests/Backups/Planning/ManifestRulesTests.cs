using System.Text.Json.Nodes;
using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Agent.Tests.Backups.Planning;

/// <summary>An odd manifest makes its own backup unreadable, with a reason, and nothing throws.</summary>
public sealed class ManifestRulesTests
{
    private const string Id = "20270105T120000Z-abcdef";

    private static readonly BackupManifest s_cluster = new(
        StoredBackup.TimeOf(Id)!.Value, "shop/orders", BackupTopology.Cluster, "redis:8", false,
        [
            new("a.rdb", 1, "c0ffee", 1) { Shard = "a", Slots = "0-99" },
            new("b.rdb", 1, "c0ffee", 1) { Shard = "b", Slots = "100-16383" },
            new("new.rdb", 1, "c0ffee", 0) { Shard = "new", Slots = "" },
        ]);

    [Theory]
    [InlineData("format", "2", "needs a newer version")]
    [InlineData("format", "-1", "is damaged")]
    [InlineData("files", "null", "is damaged")]
    [InlineData("files", "[null]", "is damaged")]
    [InlineData("files", "[{}]", "is damaged")]
    [InlineData("deployment", "null", "is damaged")]
    [InlineData("deployment", "\"\\u001b[2J\"", "invalid name")]
    [InlineData("time", "\"soon\"", "is damaged")]
    [InlineData("topology", "77", "is damaged")]
    [InlineData("sequence", "9223372036854775807", "too large")]
    [InlineData("ring", "\"nonsense\"", "ring")]
    [InlineData("file.name", "\"../a.rdb\"", "outside of its folder")]
    [InlineData("file.name", "\"b.rdb\"", "twice")]
    [InlineData("file.keys", "-1", "negative")]
    [InlineData("file.bytes", "9223372036854775807", "too large")]
    [InlineData("file.databases", "[-1]", "negative")]
    [InlineData("file.databases", "null", "is damaged")]
    [InlineData("file.persistentKeys", "{\"0\":-1}", "negative")]
    [InlineData("file.modules", "[null]", "is damaged")]
    [InlineData("file.slots", "\"nonsense\"", "each slot")]
    [InlineData("file.slots", "\"0-99999\"", "each slot")]
    [InlineData("file.slots", "\"0-98\"", "each slot")]
    [InlineData("file.slots", "\"0-100\"", "each slot")]
    [InlineData("file.slots", "null", "each slot")]
    public void Parse_OneFieldIsOdd_IsUnreadable(string field, string json, string reason)
    {
        var manifest = JsonNode.Parse(Document.WriteIndented(s_cluster))!;
        var parent = field.StartsWith("file.", StringComparison.Ordinal) ? manifest["files"]![0]! : manifest;
        parent[field.Split('.')[^1]] = JsonNode.Parse(json);

        var backup = Parse(manifest.ToJsonString());

        Assert.Null(backup.Manifest);
        var settings = new BackupSettings("shop/orders", BackupTopology.Standalone, [], "", "", new(Last: 1));
        Assert.Contains(reason, BackupListing.RowsOf([backup], settings).Single().Unreadable);
    }

    [Theory]
    [InlineData("")]
    [InlineData("null")]
    [InlineData("[]")]
    [InlineData("{}")]
    public void Parse_TextIsNoManifest_IsUnreadable(string text) => Assert.True(Parse(text).IsUnreadable);

    [Fact]
    public void Parse_NewerFormatHasOtherFields_SaysThatItIsNewer() =>
        Assert.Contains("needs a newer version", Parse("""{"format":2,"parts":[]}""").UnreadableReason);

    [Theory]
    [InlineData("b", false)]
    [InlineData("c", true)]
    public void Parse_RingNamesAShard_NeedsItsFile(string shard, bool isUnreadable)
    {
        var ring = new RingPool("", [new("a", "a", 6379, 1), new(shard, shard, 6379, 1)]);
        var pool = s_cluster with
        {
            Topology = BackupTopology.Twemproxy,
            Files = [.. s_cluster.Files.Select(file => file with { Slots = null })],
            Ring = RingFenceText.Lines(ring),
        };

        Assert.Equal(isUnreadable, Parse(Document.WriteIndented(pool)).IsUnreadable);
    }

    [Fact]
    public void Parse_TimeIsLongAfterTheId_IsUsableWithTheTimeOfTheId()
    {
        var backup = Parse(Document.WriteIndented(s_cluster with { Time = DateTimeOffset.MaxValue }));

        Assert.Equal((s_cluster.Time, false), (backup.Manifest?.Time, backup.IsUnreadable));
    }

    [Fact]
    public void Parse_ManifestIsArchived_IsUnreadable_ButNotForged()
    {
        StoredFile archived = new(BackupManifest.FileName, "") { ReadFailure = "Object in GLACIER, restore first" };

        var backup = StoredBackup.Parse(Id, [archived], new("the key"));

        Assert.Equal((true, SignatureFault.None), (backup.IsUnreadable, backup.SignatureFault));
        Assert.Equal("manifest.json couldn't be read: Object in GLACIER, restore first", backup.UnreadableReason);
    }

    private static StoredBackup Parse(string text) =>
        StoredBackup.Parse(Id, [new(BackupManifest.FileName, text)], signer: null);
}
