using FsCheck;
using FsCheck.Fluent;
using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Diagnostics;
using Entry = RedisInfra.Agent.Tests.Backups.Planning.SimulatedTarget.Entry;
using ManifestState = RedisInfra.Agent.Tests.Backups.Planning.SimulatedTarget.ManifestState;

namespace RedisInfra.Agent.Tests.Backups.Planning;

/// <summary>Retention and latest in random histories, judged by an oracle that knows what really happened.</summary>
public sealed class RetentionPropertyTests
{
    public enum Event
    {
        Backup,
        KilledBackup,
        Drop,
        Refill,
        TestPasses,
        TestFails,
        ManifestUnreadable,
        ManifestReplaced,
        ManifestDeleted,
        FolderDeleted,
        SampleLost,
        TestResultLost,
        ReleaseLost,
        AllReadable,
        KeyChanges,
        ClockJumps,
        Twin,
        TargetFills,
        RulesChange,
        Release,
        KilledRelease,
        DeletionFails,
        DeleteLeft,
    }

    [Fact]
    public void History_AnyEvents_CanRestoreTheLastGoodBackupBeforeEachDrop()
    {
        var kinds = Gen.Frequency((2, Gen.Constant(Event.Backup)), (3, Gen.Elements(Enum.GetValues<Event>())));
        var histories = kinds.Zip(Gen.Choose(0, 999)).ArrayOf(60);
        var shorter = Arb.From(
            histories, events => events.Select((_, skipped) => events.Where((_, i) => i != skipped).ToArray()));

        Prop.ForAll(shorter, events =>
        {
            var world = new World();
            foreach (var (kind, number) in events)
                world.Apply(kind, number);
        }).Check(Config.QuickThrowOnFailure.WithMaxTest(100).WithQuietOnSuccess(true));
    }

    private sealed class World
    {
        private static readonly string[] s_keys = ["first", "second"];

        private readonly SimulatedTarget _target = new();
        private readonly long[] _keys = [1000, 1000, 1000];

        /// <summary>The last backup before each drop that a later backup has recorded, until it is released.</summary>
        private readonly List<Entry> _beforeDrops = [];

        /// <summary>For each of these, the backups that were taken while the drop was known.</summary>
        private readonly Dictionary<Entry, List<Entry>> _witnesses = [];

        /// <summary>The backups whose keys a later Job found gone, or couldn't check. No other may be held.</summary>
        private readonly HashSet<string> _mayBeHeld = [];

        private BackupSettings _settings = new("shop/orders", BackupTopology.Twemproxy, [], "", "folder", new(Last: 1))
        {
            IsEncrypted = true,
            KeyFingerprint = "first",
            ClusterIdentity = "ours",
        };

        private DateTimeOffset _now = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);
        private TimeSpan _clockError;
        private bool _hasClockJumped;

        public void Apply(Event kind, int number)
        {
            _now = _now.AddHours(1 + (number % 9));
            var entries = _target.Entries;
            // Faults prefer the newest backups, where they matter most.
            var picked = entries.Count == 0 ? null : entries[^(1 + (number % 4 % entries.Count))];
            switch (kind)
            {
                case Event.Backup or Event.KilledBackup:
                    BackUp(_settings, _keys, steps: kind == Event.Backup ? int.MaxValue : number % 4);
                    break;
                case Event.Twin:
                    var twin = number % 2 == 0
                        ? _settings with { ClusterIdentity = "drill" }
                        : _settings with { Deployment = "test/orders" };
                    BackUp(twin with { Keep = new(Last: 1) }, [7, 7, 7], int.MaxValue);
                    break;
                case Event.Drop:
                    _keys[number % 3] = _keys[number % 3] * (number % 5) / 10;
                    break;
                case Event.Refill:
                    _keys[number % 3] += number;
                    break;
                case Event.TestPasses or Event.TestFails:
                    picked?.Backup = picked.Backup with { Test = new(_now, kind == Event.TestPasses, "") };
                    break;
                case Event.DeleteLeft:
                    DeleteLeft(number % 3 == 0 ? "drill" : s_keys.Single(key => key != _settings.KeyFingerprint));
                    break;
                case Event.AllReadable:
                    foreach (var entry in entries.Where(CanComeBack))
                        entry.Manifest = ManifestState.Intact;
                    break;
                default:
                    Change(kind, number);
                    Damage(kind, picked);
                    // Nothing can know of a drop once all later backups are lost. The next backup finds it again.
                    _beforeDrops.RemoveAll(last => !_witnesses[last].Any(IsReadable));
                    break;
            }

            CheckRestores();
        }

        private static bool IsSame(BackupSettings one, BackupSettings other) =>
            (one.Deployment, one.ClusterIdentity, one.KeyFingerprint)
            == (other.Deployment, other.ClusterIdentity, other.KeyFingerprint);

        private static bool Lacks(Entry earlier, long[] keys) =>
            earlier.Backup.Manifest!.Files.Zip(keys).Any(pair => pair.Second < pair.First.Keys / 2.0);

        private bool IsReadable(Entry entry) => entry.IsReadable && _target.Entries.Contains(entry);

        /// <summary>
        /// A backup whose clock was behind has counted on from other backups. While it is unreadable, and after these
        /// are gone, nothing shows its number, so later backups may get lower numbers.
        /// </summary>
        private bool CanComeBack(Entry entry)
        {
            var manifest = entry.Backup.Manifest!;
            var wasBehind = manifest.Sequence > manifest.Time.ToUnixTimeMilliseconds();
            var isOutOfOrder = EntriesOf(entry.Owner).Any(
                later => later.Number > entry.Number && later.Backup.Manifest!.Sequence <= manifest.Sequence);
            return entry.Manifest != ManifestState.Deleted && !(wasBehind && isOutOfOrder);
        }

        /// <summary>What somebody without the key, a lifecycle rule or a fault can do to a folder.</summary>
        private void Damage(Event kind, Entry? entry)
        {
            if (entry is null or { Manifest: ManifestState.Deleted })
                return;

            entry.Manifest = kind switch
            {
                Event.ManifestUnreadable => ManifestState.Unreadable,
                Event.ManifestReplaced => ManifestState.Replaced,
                Event.ManifestDeleted => ManifestState.Deleted,
                _ => entry.Manifest,
            };
            entry.IsUndeletable |= kind == Event.DeletionFails;
            entry.IsSampleLost |= kind == Event.SampleLost;
            if (kind == Event.TestResultLost)
                entry.Backup = entry.Backup with { Test = null };
            if (kind == Event.ReleaseLost)
                entry.Backup = entry.Backup with { Released = [] };
            if (kind == Event.FolderDeleted)
                _target.Delete(entry.Backup.Id);
        }

        private void Change(Event kind, int number)
        {
            if (kind == Event.KeyChanges)
                _settings = _settings with { KeyFingerprint = number % 3 == 0 ? "second" : "first" };
            if (kind == Event.ClockJumps)
                (_clockError, _hasClockJumped) = (TimeSpan.FromDays(((number % 3) - 1) * number), true);
            if (kind == Event.TargetFills)
                _target.Capacity = number % 2 == 0 ? _target.Entries.Count : int.MaxValue;
            if (kind == Event.RulesChange)
                _settings = _settings with { Keep = new(1 + (number % 4), Daily: number % 3) };
            if (kind is Event.Release or Event.KilledRelease && _target.Read(_settings).Held is [_, ..] held)
            {
                var id = held[number % held.Count].Id;
                _target.Release(_settings, id, steps: kind == Event.Release ? int.MaxValue : number % 3);
                _beforeDrops.RemoveAll(last => last.Backup.Id == id);
                if (kind == Event.Release)
                    Assert.DoesNotContain(_target.Read(_settings).Held, hold => hold.Id == id);
            }
        }

        private void DeleteLeft(string origin)
        {
            var needed = _beforeDrops.SelectMany(Needed).ToList();
            var refusal = Record.Exception(() => _target.DeleteLeft(_settings, origin));

            Assert.True(refusal is null or DiagnosticException, $"{refusal}");
            Assert.Empty(needed.Except(_target.Entries));
            if (refusal is null)
                Assert.Contains(EntriesOf(_settings), entry => entry.IsGood && entry.Backup.Test is not null);
        }

        /// <summary>The backups of a deployment. A folder whose manifest was deleted is no backup.</summary>
        private List<Entry> EntriesOf(BackupSettings owner) =>
            [.. _target.Entries.Where(entry => IsSame(entry.Owner, owner) && entry.Manifest != ManifestState.Deleted)];

        private Entry? LastGoodUpTo(Entry last, Func<Entry, bool> isGood) =>
            EntriesOf(last.Owner).LastOrDefault(entry => entry.Number <= last.Number && isGood(entry));

        private void BackUp(BackupSettings settings, long[] keys, int steps)
        {
            var own = EntriesOf(settings);
            var backups = _target.Entries.Where(entry => entry.Manifest != ManifestState.Deleted).ToList();
            var needed = _beforeDrops.SelectMany(Needed).ToList();
            var withSameName = backups.FindAll(entry => entry.Owner.Deployment == settings.Deployment);
            var suspects = withSameName.Where(entry => Lacks(entry, keys) || entry.IsSampleLost)
                .Concat(backups.Where(entry => !entry.IsReadable));
            _mayBeHeld.UnionWith(suspects.Select(entry => entry.Backup.Id));

            _target.BackUp(settings, _now + _clockError, keys, steps);

            Assert.Empty(backups.Except(own).Concat(needed).Except(_target.Entries));
            var added = EntriesOf(settings).Except(own).SingleOrDefault();
            if (own.LastOrDefault(entry => entry.IsGood) is { } lastGood && added is null)
                Assert.Contains(lastGood, _target.Entries);
            if (steps == int.MaxValue && _target.Capacity == int.MaxValue)
                Assert.NotNull(added);
            if (added is null)
                return;

            Assert.Empty(added.Backup.Manifest!.Holds.Select(hold => hold.Id).Except(_mayBeHeld));
            if (own is [.., var previous] && MustBeHeld(previous, keys, withSameName))
                RecordDrop(previous, own);

            // Only the clocks order the backups of different keys.
            var last = withSameName.FindLast(entry => entry.Owner.Origin() == settings.Origin());
            var hasRotated = last is { IsReadable: true } && !own.Contains(last) && !_hasClockJumped;
            if (hasRotated && Lacks(last!, keys))
                RecordDrop(last!, EntriesOf(last!.Owner));
            foreach (var held in _beforeDrops.Where(held => held.Owner.Origin() == settings.Origin()))
                _witnesses[held].Add(added);
        }

        private bool MustBeHeld(Entry previous, long[] keys, List<Entry> withSameName)
        {
            if (previous.IsReadable)
                return previous.IsSampleLost || Lacks(previous, keys);

            // Nothing shows that a folder is the newest one if only its own clock was behind.
            var time = previous.Backup.Manifest!.Time;
            return !withSameName.Select(entry => entry.Backup.Manifest!.Time)
                .Any(other => other > time && other <= _now + _clockError);
        }

        private void RecordDrop(Entry previous, List<Entry> earlier)
        {
            Assert.Contains(earlier.LastOrDefault(entry => entry.IsGood) ?? previous, _target.Entries);
            _witnesses.TryAdd(previous, []);
            if (!_beforeDrops.Contains(previous))
            {
                _beforeDrops.Add(previous);
                _witnesses[previous].Clear();
            }
        }

        /// <summary>The backups that must stay for a drop.</summary>
        private IEnumerable<Entry> Needed(Entry last)
        {
            var good = LastGoodUpTo(last, entry => entry.IsGood);
            var tested = LastGoodUpTo(last, entry => entry.IsGood && entry.Backup.Test?.HasPassed == true);
            return new[] { last, good, tested }.OfType<Entry>().Intersect(_target.Entries);
        }

        private void CheckRestores()
        {
            foreach (var last in _beforeDrops)
            {
                if (LastGoodUpTo(last, entry => entry.IsGood) is { } good)
                    Assert.Equal(good.Backup.Id, Choose(good.Backup.Id, good.Owner));
                foreach (var key in s_keys)
                {
                    var reader = last.Owner with { KeyFingerprint = key };
                    Assert.Contains(last.Backup.Id, _target.Read(reader).Held.Select(hold => hold.Id));
                    Assert.Null(Choose(RestoreRequest.Latest, reader));
                }
            }

            // Without a doubt about any backup, latest is the backup that was really taken last.
            var isClear = _target.Entries.All(entry => entry.IsGood && IsSame(entry.Owner, _settings));
            if (isClear && _target.Read(_settings).Held is [] && _target.Entries is [.., var newest])
                Assert.Equal(newest.Backup.Id, Choose(RestoreRequest.Latest, _settings));
        }

        /// <returns>The id of the chosen backup; null if the restore is refused.</returns>
        private string? Choose(string backup, BackupSettings owner)
        {
            try
            {
                var planner = new RestorePlanner(owner with { Restore = new() { Backup = backup } });
                return planner.Choose(_target.List(owner.KeyFingerprint)).Id;
            }
            catch (DiagnosticException)
            {
                return null;
            }
        }
    }
}
