using RedisInfra.Contract.Backups;
using RedisInfra.Model.Backups.Restores;
using static RedisInfra.Model.Tests.Backups.Restores.Flushes;

namespace RedisInfra.Model.Tests.Backups.Restores;

public sealed class RestoreSourcesTests
{
    private static readonly RestoreScope s_all = new();

    [Fact]
    public void Choose_RoutineFlushThenBackupThenAccident_AsksAndUsesOnlyTheNamedFlush()
    {
        var accident = At(600, 0);
        MemberFlushes[] members = [new("a-0", 0, [At(0, 1), accident])];
        BackupRow[] backups = [Backup(300)];

        var open = Assert.IsType<SourceChoice.Open>(RestoreSources.Choose(members, backups, s_all, flushId: null));
        var source = Assert.Single(Chosen(members, backups, accident.Id));

        Assert.Matches(
            "database 1 of shard 0, with about 5 keys.*database 0 .*Backup .* has 7 keys",
            string.Concat(FlushUndo.Describe(open)));
        Assert.Equal((0, accident), (source.Loss.Database, source.Aof!.Best.Flush));
    }

    [Fact]
    public void Choose_TwoDatabasesWereFlushedOnce_RestoresEachFromItsOwnAof()
    {
        var jobs = FlushUndo.SplitIntoJobs(Chosen([new("a-0", 0, [At(0, 1), At(600, 0)])]));

        var choices = jobs.ConvertAll(job => FlushUndo.PlanAofs(job).Choice);
        Assert.Equal([1, 0], choices.Select(choice => Assert.Single(choice.Scope.Databases)));
        Assert.Equal([At(0).Id, At(600).Id], choices.Select(choice => Assert.Single(choice.Undone).Id));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("no such id")]
    public void Choose_DatabaseWasFlushedTwice_DoesNotGuess(string? id) => Assert.IsType<SourceChoice.Open>(
        RestoreSources.Choose([new("a-0", 0, [At(0, 0), At(2, 0)])], [], s_all, id));

    [Fact]
    public void Choose_MasterAndReplicaHaveNotedOneFlush_UsesTheKeptAofAndForgetsBoth()
    {
        var sources = Chosen([new("a-0", 0, [At(0, 0) with { WhyNotKept = "no room" }]), new("a-1", 0, [At(1, 0)])]);

        Assert.Equal("a-1", Assert.Single(sources).Aof!.Best.Pod);
        Assert.Equal(["a-0", "a-1"], FlushUndo.UndoneBy(sources).Select(undone => undone.Pod));
    }

    [Fact]
    public void Choose_FlushOfAllShardsIsNamedByOneId_RestoresAllShardsInOneJob()
    {
        var other = At(1, 0) with { ReplicationId = "b" };
        MemberFlushes[] members = [new("a-0", 0, [At(0, 0), At(600, 0)]), new("b-0", 1, [other])];

        var job = Assert.Single(FlushUndo.SplitIntoJobs(Chosen(members, [], other.Id)));

        var files = FlushUndo.PlanAofs(job).Choice.Flushed;
        Assert.Equal([$"a-0/{At(0).Id}", $"b-0/{other.Id}"], files.Select(file => file.Name));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(8)]
    public void Choose_AllShardsWereFlushedTwiceWithinSeconds_TakesTheNamedRoundOnEachShard(int named)
    {
        NotedFlush[] other = [At(1, 0) with { ReplicationId = "b" }, At(7, 0) with { ReplicationId = "b" }];

        var sources = Chosen([new("a-0", 0, [At(0, 0), At(8, 0)]), new("b-0", 1, other)], [], At(named).Id);

        Assert.Equal(other[named / 8], sources[1].Aof!.Best.Flush);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Choose_OnlyAMemberWithoutAFlushAnswers_IsUnknownIfThatIsAReplica(bool isReplica)
    {
        MemberFlushes[] members = [new("a-0", 0, null), new("a-1", 0, []) { IsReplica = isReplica }];

        Assert.Equal(isReplica, RestoreSources.Choose(members, [], s_all, flushId: null) is SourceChoice.Unknown);
    }

    [Fact]
    public void Choose_AShardDoesNotAnswer_IsUnknownUnlessItIsLeftOut()
    {
        MemberFlushes[] members = [new("a-0", 0, [At(0, 0)]), new("a-1", 0, null), new("b-0", 1, null)];

        var choice = RestoreSources.Choose(members, [], s_all, flushId: null);

        Assert.Equal([1], Assert.IsType<SourceChoice.Unknown>(choice).Shards);
        Assert.IsType<SourceChoice.Chosen>(RestoreSources.Choose(members, [], new() { Shards = [0] }, flushId: null));
    }

    [Fact]
    public void Choose_AofIsGone_TakesTheLastBackupBeforeTheFlush_OnceAllMembersHaveAnswered()
    {
        var flush = At(0, 0) with { WhyNotKept = "no room" };
        BackupRow[] backups = [Backup(-600), Backup(-300), Backup(-60) with { ForeignBecause = "name" }, Backup(60)];
        MemberFlushes[] members = [new("a-0", 0, [flush])];

        Assert.Equal(backups[1], Assert.Single(Chosen(members, backups, flush.Id)).Backup);
        Assert.NotNull(FlushUndo.MissingRefusal("orders", Chosen(members)));
        Assert.IsType<SourceChoice.Unknown>(
            RestoreSources.Choose([.. members, new("a-1", 0, null)], backups, s_all, flush.Id));
    }

    [Fact]
    public void Choose_OneOfTwoDatabasesIsNamed_ForgetsOnlyThatDatabase()
    {
        var choice = RestoreSources.Choose([new("a-0", 0, [At(0, 0, 3)])], [], new() { Databases = [3] }, null);

        var undone = FlushUndo.UndoneBy(Assert.IsType<SourceChoice.Chosen>(choice).Sources);
        Assert.Equal([3], Assert.Single(undone).Databases);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("other shard", true)]
    public void LeavingRefusal_ALeavingPodKeepsAFlush_OnlyIfNoDeclaredPodKeepsIt(string id, bool isRefused)
    {
        MemberFlushes[] members = [new("a-0", 0, [At(0, 0)]), new("z", -1, [At(0, 0) with { ReplicationId = id }])];

        Assert.Equal(isRefused, FlushUndo.LeavingRefusal("orders", members) is not null);
    }

    [Fact]
    public void PlanAofs_FieldsHadATtl_Warns()
    {
        var sources = Chosen([new("a-0", 0, [At(0, 0) with { MayReplayWrongly = true }])]);

        Assert.Contains("Hash fields", string.Concat(FlushUndo.PlanAofs(sources).Plan.Warnings));
    }

    private static BackupRow Backup(int seconds) => new($"b{seconds}", At(seconds).Time, "", "", 2, 7, 0, false);

    private static IReadOnlyList<LossSource> Chosen(
        MemberFlushes[] members, BackupRow[]? backups = null, string? id = null) =>
        Assert.IsType<SourceChoice.Chosen>(RestoreSources.Choose(members, backups ?? [], s_all, id)).Sources;
}
