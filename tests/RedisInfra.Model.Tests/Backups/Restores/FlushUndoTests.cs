using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Backups.Restores;

namespace RedisInfra.Model.Tests.Backups.Restores;

public sealed class FlushUndoTests
{
    private static readonly DateTimeOffset s_noon = new(2026, 12, 27, 12, 0, 0, TimeSpan.Zero);
    private static readonly NotedFlush s_flush = new(s_noon, [], new("", 100, "", 5));

    private static readonly BackupSettings s_settings = new(
        "shop/orders", BackupTopology.Cluster, [new("a", "a-0.x", 1), new("b", "b-0.x", 1), new("b", "b-1.x", 1)],
        "redis:8", "", new(Last: 1))
    { Restore = new() { Databases = 4 } };

    [Fact]
    public void Choose_MembersDisagree_TakesTheFirstFlushWhoseAofIsKept()
    {
        PodFlush[] found =
        [
            new("later", 1, s_flush with { Time = s_noon.AddHours(1) }),
            new("lost", 1, s_flush with { Time = s_noon.AddHours(-1), WhyNotKept = "no room" }),
            new("first", 1, s_flush), new("other", 0, s_flush), new("undeclared", -1, s_flush),
        ];

        Assert.Equal(["other", "first"], FlushUndo.Choose(found, shards: []).Select(entry => entry.Pod));
        Assert.Equal("first", Assert.Single(FlushUndo.Choose(found, shards: [1])).Pod);
    }

    [Theory]
    [InlineData(new int[0], new int[0], new[] { 0, 1, 2, 3 })]
    [InlineData(new[] { 3 }, new int[0], new[] { 3 })]
    [InlineData(new int[0], new[] { 1 }, new[] { 1 })]
    public void Plan_Always_FillsTheFlushedDatabasesOfAllShards(int[] flushed, int[] named, int[] filled)
    {
        var (_, choice) = FlushUndo.Plan(s_settings, [new("b-1", 1, s_flush with { Databases = flushed })], named);

        Assert.Equal(filled, choice.Scope.Databases);
        Assert.Empty(choice.Scope.Shards);
        Assert.Equal("b-1", Assert.Single(choice.Flushed).Name);
    }

    [Fact]
    public void Plan_FieldsHadATtlAndFlushesFollowed_WarnsOfBoth()
    {
        var flush = s_flush with { MayReplayWrongly = true, RepeatedAt = s_noon };

        var (plan, _) = FlushUndo.Plan(s_settings, [new("a-0", 0, flush)], databases: []);

        Assert.Matches("several flushes.*Hash fields", string.Concat(plan.Warnings));
    }

    [Theory]
    [InlineData(new[] { 3 }, true)]
    [InlineData(new[] { 0 }, false)]
    [InlineData(new int[0], false)]
    public void IsUndone_TheFirstDatabaseWasRestored_OnlyIfNoLaterFlushHasEmptiedAnother(int[] later, bool isUndone)
    {
        var flush = (s_flush with { Databases = [3] }).FollowedBy(s_flush with { Databases = later });

        Assert.Equal(isUndone, FlushUndo.IsUndone(flush, new() { Databases = [3] }, s_settings));
    }

    [Fact]
    public void Refusal_AofIsGone_OffersTheLastBackupBeforeTheFlush()
    {
        string[] ids = ["20261227T100000Z-aaaaaa", "20261227T110000Z-bbbbbb", "20261227T130000Z-cccccc"];
        var lost = new PodFlush("b-0", 1, s_flush with { WhyNotKept = "no room" });
        var backups = ids.Select(id => new BackupRow(id, StoredBackup.TimeOf(id)!.Value, "", "", 2, 0, 0, false, null));

        var refusal = FlushUndo.Refusal("orders", [lost], [.. backups]);

        Assert.EndsWith($"redisinfra restore orders --backup {ids[1]} --shards 1", refusal.Remedy);
    }
}
