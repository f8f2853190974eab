using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Agent.Tests.Backups.Planning.SimulatedTarget;

namespace RedisInfra.Agent.Tests.Backups.Planning;

public sealed class BackupHistoryTests
{
    private readonly SimulatedTarget _target = new();

    private BackupSettings _settings = new("shop/orders", BackupTopology.Twemproxy, [], "", "folder", new(Last: 1))
    {
        IsEncrypted = true,
    };

    private DateTimeOffset _now = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private IEnumerable<string> Ids => _target.Entries.Select(entry => entry.Backup.Id);

    [Fact]
    public void Drop_DefaultRulesForAMonth_KeepsItsBackupUntilItIsReleased()
    {
        _settings = _settings with { Keep = new(Last: 24, Daily: 14) };
        var good = Enumerable.Range(0, 9).Select(_ => BackUp(2019)).ToList()[^1];
        for (var hour = 0; hour < 30 * 24; hour++)
            BackUp(0);

        Assert.Equal(good, Ids.First());
        Assert.Matches($"^RI7042 .* 2,019 keys .* before a drop, use {good}\\.", RefusalOfLatest());
        _target.Release(_settings, good);
        BackUp(0);
        Assert.DoesNotContain(good, Ids);
    }

    [Fact]
    public void Drop_Twice_AndThenRestored_ReportsBoth()
    {
        string[] held = [BackUp(1000), BackUp(400)];
        BackUp(0);
        var restored = BackUp(1000);

        Assert.Equal([.. held, restored], Ids);
        var report = _target.Read(_settings).Report(_now);
        Assert.Equal(2, report.Held);
        Assert.Matches($"{held[1]}: .*{held[0]}: .*even after a restore", $"{report.ToDiagnostic("a")}");
    }

    [Fact]
    public void Drop_HeldBackupFailsItsTest_KeepsAndNamesTheGoodOne()
    {
        var tested = BackUp(1000);
        Test(tested, hasPassed: true);
        var held = BackUp(1000);
        Test(BackUp(0), hasPassed: true);
        BackUp(0);

        Test(held, hasPassed: false);
        BackUp(0);

        Assert.Equal([tested, held], Ids.Take(2));
        Assert.Contains($"before a drop, use {tested}.", RefusalOfLatest());
    }

    [Fact]
    public void Drop_DetectionIsOff_HoldsNothing()
    {
        _settings = _settings with { DropDetection = DropDetection.None };
        BackUp(1000);

        Assert.Equal([BackUp(0)], Ids);
    }

    [Fact]
    public void FindProtection_EachKindOfBackup_SaysWhatSpeaksAgainstDeletingIt()
    {
        _settings = _settings with { Keep = new(Last: 9) };
        BackUp(1000);
        var unreadable = BackUp(1000);
        BackUp(1000);
        _target.Find(unreadable).Manifest = ManifestState.Unreadable;
        Test(BackUp(0), hasPassed: true);
        BackUp(0);
        _target.BackUp(_settings with { ClusterIdentity = "drill" }, _now, [1], int.MaxValue);

        var history = _target.Read(_settings);
        Assert.Collection(
            _target.List(key: null).Select(backup => history.FindProtection(backup, _now)),
            Assert.Null,
            Assert.Null,
            held => Assert.Contains("keys have disappeared", held),
            tested => Assert.Contains("passed a test", tested),
            newest => Assert.Contains("newest usable", newest),
            twin => Assert.Contains("another deployment", twin));
    }

    [Fact]
    public void ChooseToRelease_BackupIsNotHeld_NamesTheHeldOne()
    {
        var held = BackUp(1000);
        var empty = BackUp(0);

        var refusal = Assert.Throws<DiagnosticException>(() => _target.Read(_settings).ChooseToRelease(empty));
        Assert.Matches($"^RI7043 .*{held}", refusal.Message);
        _target.Release(_settings, held);
        Assert.Empty(_target.Read(_settings).ChooseToRelease(held));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Drop_BeforeARotationOfTheKey_IsHeldUntilItIsReleased(bool isFoundWithOldKey)
    {
        _settings = _settings with { KeyFingerprint = "old" };
        var held = BackUp(1000);
        if (isFoundWithOldKey)
            BackUp(0);
        _settings = _settings with { KeyFingerprint = "new" };
        BackUp(0);

        Assert.Equal(held, _target.Read(_settings).Report(_now).Newest);
        Assert.Matches($"^RI7042 .* before a drop, use {held}", RefusalOfLatest());
        _target.Release(_settings, _target.Read(_settings).ChooseToRelease(id: null).Single());
        BackUp(0);
        Assert.Empty(_target.Read(_settings).Held);
    }

    [Theory]
    [InlineData(1000, 0)]
    [InlineData(0, 1)]
    public void Drop_InANewKubernetesCluster_IsHeldUntilTheOwnerTurnsOutToBeAlive(long keysOfOwner, int heldByOwner)
    {
        var owner = _settings;
        var held = BackUp(1000);
        var successor = _settings = owner with { ClusterIdentity = "new" };
        BackUp(0);
        BackUp(0);
        Assert.Equal(held, _target.Read(successor).Report(_now).Newest);
        Assert.Empty(_target.Read(owner).Held);

        _settings = owner;
        BackUp(keysOfOwner);

        Assert.Empty(_target.Read(successor).Held);
        Assert.Equal((heldByOwner, heldByOwner > 0), (_target.Read(owner).Held.Count, Ids.Contains(held)));
    }

    [Fact]
    public void DeleteLeft_HeldBackupHasFailedItsTest_OrTheTestedOneLacksKeys_IsRefused()
    {
        _settings = _settings with { KeyFingerprint = "old", Keep = new(Last: 9) };
        BackUp(1000);
        var held = BackUp(1000);
        Test(held, hasPassed: false);
        _settings = _settings with { KeyFingerprint = "new" };
        Test(BackUp(1), hasPassed: true);

        Assert.Contains($"{held} is held", Refusal());
        _target.Release(_settings, held);
        Assert.Contains("lacks keys", Refusal());
        Test(BackUp(1000), hasPassed: true);
        _target.DeleteLeft(_settings, "old");
        Assert.Equal(2, Ids.Count());

        string Refusal() => Assert.Throws<DiagnosticException>(() => _target.DeleteLeft(_settings, "old")).Message;
    }

    [Theory]
    [InlineData("Unreadable", "is damaged")]
    [InlineData("Replaced", "is damaged")]
    [InlineData("Deleted", "is damaged")]
    [InlineData(null, "was deleted")]
    public void Drop_HeldBackupLosesManifestOrFolder_IsStillReported_AndTheOneBeforeStays(string? state, string fault)
    {
        var tested = BackUp(1000);
        Test(tested, hasPassed: true);
        var held = BackUp(1000);
        BackUp(0);
        if (state is null)
            _target.Delete(held);
        else
            _target.Find(held).Manifest = Enum.Parse<ManifestState>(state);
        for (var hour = 0; hour < 30; hour++)
            Test(BackUp(0), hasPassed: true);

        Assert.Matches($"^RI7042 .*{held}: .* {fault}.* use {tested}", RefusalOfLatest());
        var rows = BackupListing.RowsOf(_target.List(key: null), _settings);
        Assert.Equal(held, rows.Single(row => row.Held is not null).Id);
        Assert.Equal(state is not null, Ids.Contains(held));
        _target.Release(_settings, held);
        Assert.Empty(_target.Read(_settings).Held);
    }

    [Fact]
    public void Drop_ItsOnlyWitnessIsDeleted_IsFoundAgain()
    {
        var held = BackUp(1000);
        _target.Delete(BackUp(0));

        Assert.Equal([held, BackUp(0)], Ids);
        Assert.Equal(held, _target.Read(_settings).Held.Single().Id);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(-100)]
    public void Append_PredecessorIsUnreadable_HoldsIt_AlsoIfTheClockHasGoneBack(int hours)
    {
        _settings = _settings with { Keep = new(Last: 2) };
        BackUp(1);
        _now = _now.AddHours(hours);
        var unread = _target.Find(BackUp(1000));
        unread.Manifest = ManifestState.Replaced;
        BackUp(1);
        unread.Manifest = ManifestState.Intact;
        BackUp(1);
        BackUp(1);

        Assert.Contains(unread, _target.Entries);
        Assert.Contains($"may have disappeared after backup {unread.Backup.Id}", RefusalOfLatest());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Append_ReleaseCannotBeReadForAWhile_NeitherEndsNorRenewsTheHold(bool isReleased)
    {
        var held = BackUp(1000);
        var witness = _target.Find(BackUp(0));
        if (isReleased)
            _target.Release(_settings, held);
        var readable = witness.Backup;
        witness.Backup = readable with { Released = [], IsReleaseUnknown = true };

        Assert.Equal([held, readable.Id, BackUp(0)], Ids);
        witness.Backup = readable;
        BackUp(0);

        Assert.Equal((!isReleased, !isReleased), (_target.Read(_settings).Held.Count > 0, Ids.Contains(held)));
    }

    [Fact]
    public void Drop_ItsBackupCannotBeStored_IsNamed_AndMakingRoomKeepsWhatItWouldHold()
    {
        _settings = _settings with { Keep = new(Last: 9) };
        var empty = _target.Find(BackUp(0)).Backup;
        var held = BackUp(1000);
        var unread = _target.Find(BackUp(1000));
        _settings = _settings with { Keep = new(Last: 1) };
        unread.Manifest = ManifestState.Unreadable;
        var plan = _target.Read(_settings).Append(empty.Manifest! with { Time = _now.AddHours(1) }, []);
        unread.Manifest = ManifestState.Intact;

        var history = new BackupHistory(_settings, _target.List(key: null)) { Pending = new("new", plan.Manifest) };

        Assert.Equal([empty.Id], history.FindExpired(_now));
        Assert.Contains("with 2 held", history.DescribeUsage(_now).Text);
        Assert.Matches($"^RI7040 .*after backup {held}: .*only recorded when", $"{plan.UnrecordedDrop}");
    }

    [Fact]
    public void Drop_AgainAndAgain_KeepsManifestsSmall_AndEachHoldOpen()
    {
        List<string> held = [];
        for (var drop = 0; drop < 40; drop++)
        {
            held.Add(BackUp(1000));
            BackUp(0);
        }

        Assert.InRange(_target.Entries[^1].Backup.Manifest!.Holds.Count, 1, 17);
        held.Skip(1).ToList().ForEach(id => _target.Release(_settings, id));
        BackUp(0);
        Assert.Equal([held[0], BackUp(0)], Ids);
    }

    [Fact]
    public void Choice_NoBackupIsNamedAfterADrop_TakesTheNewestAndNamesTheHeldOne()
    {
        var held = BackUp(1000);
        Assert.Null(Choose(null).Drop);
        var empty = BackUp(0);

        Assert.Equal(empty, Choose(null).Backup.Id);
        Assert.Matches($"^RI7040 .*{held}", $"{Choose(null).Drop}");
        Assert.Equal(held, Choose(held).Backup.Id);
        Assert.Null(Choose(held).Drop);

        BackupChoice Choose(string? id) => BackupChoice.Make(_settings, _target.List(key: null), id);
    }

    [Fact]
    public void EarlierBackups_AfterADrop_NamesTheBackupFromBeforeIt_UntilItIsReleased()
    {
        var held = BackUp(1000);
        var after = BackUp(10);

        Assert.Matches($"^RI7046 .*disappeared after .* before a drop is {held}, with 1,000 keys", Describe());
        Assert.DoesNotContain(after, Describe());
        _target.Release(_settings, held);
        Assert.Contains($"The newest backup with keys is {after}, with 10 keys", Describe());

        string Describe() => $"{_target.Read(_settings).DescribeEarlierBackups()}";
    }

    private string BackUp(long keys)
    {
        _now = _now.AddHours(1);
        _target.BackUp(_settings, _now, [keys], int.MaxValue);
        return Ids.Last();
    }

    private void Test(string id, bool hasPassed)
    {
        var entry = _target.Find(id);
        entry.Backup = entry.Backup with { Test = new(_now, hasPassed, "") };
    }

    private string RefusalOfLatest()
    {
        var planner = new RestorePlanner(_settings with { Restore = new() { Backup = RestoreRequest.Latest } });
        var stored = _target.List(_settings.KeyFingerprint);
        return Assert.Throws<DiagnosticException>(() => planner.Choose(stored)).Message;
    }
}
