using FsCheck;
using FsCheck.Fluent;
using RedisInfra.Model.Backups;
using RedisInfra.Model.Backups.Format;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Redis.Diagnostics;
using Entry = RedisInfra.Model.Tests.Backups.History.SimulatedTarget.Entry;

namespace RedisInfra.Model.Tests.Backups.History;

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
        FolderUnreadable,
        AllReadable,
        KeyChanges,
        ClockJumps,
        Twin,
        TargetFills,
        RulesChange,
        Release,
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

        /// <summary>For a backup that was unreadable at its drop, the backup that has recorded the drop.</summary>
        private readonly Dictionary<Entry, Entry> _witnesses = [];

        /// <summary>The backups whose keys a later Job found to be gone. No other backup may be held.</summary>
        private readonly HashSet<Entry> _mayBeHeld = [];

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
                case Event.DeletionFails:
                    picked?.IsUndeletable = true;
                    break;
                case Event.DeleteLeft:
                    DeleteLeft(number % 3 == 0 ? "drill" : s_keys.Single(key => key != _settings.KeyFingerprint));
                    break;
                case Event.ManifestUnreadable:
                    picked?.IsManifestUnreadable = true;
                    break;
                // After a wrong clock, nothing says where in the order a folder belongs while it can't be read.
                case Event.FolderUnreadable when !_hasClockJumped:
                    picked?.IsFolderUnreadable = true;
                    break;
                case Event.AllReadable when !_hasClockJumped:
                    foreach (var entry in entries)
                        (entry.IsManifestUnreadable, entry.IsFolderUnreadable) = (false, false);
                    break;
                default:
                    Change(kind, number);
                    break;
            }

            // Nothing can know of a drop if neither backup could be read in time.
            _beforeDrops.RemoveAll(last => last.Backup.Hold is null && !_witnesses[last].IsReadable);
            CheckRestores();
        }

        private static bool IsSame(BackupSettings one, BackupSettings other) =>
            (one.Deployment, one.ClusterIdentity, one.KeyFingerprint)
            == (other.Deployment, other.ClusterIdentity, other.KeyFingerprint);

        private static bool Lacks(Entry earlier, long[] keys) =>
            earlier.Backup.Manifest!.Files.Zip(keys).Any(pair => pair.Second < pair.First.Keys / 2.0);

        private static bool CanReadHold(Entry entry, string key) => entry.ReadWith(key).Hold is not null;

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
            if (kind == Event.Release && _target.Read(_settings).Held is [_, ..] held)
            {
                var released = held[number % held.Count];
                _target.Release(released, _settings.KeyFingerprint);
                _beforeDrops.Remove(_target.Find(released.Id));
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

        private List<Entry> EntriesOf(BackupSettings owner) =>
            [.. _target.Entries.Where(entry => IsSame(entry.Owner, owner))];

        private Entry? LastGoodUpTo(Entry last, Func<Entry, bool> isGood) =>
            EntriesOf(last.Owner).TakeWhile(entry => entry != last).Append(last).LastOrDefault(isGood);

        private void BackUp(BackupSettings settings, long[] keys, int steps)
        {
            var own = EntriesOf(settings);
            var others = _target.Entries.Except(own).ToList();
            var needed = _beforeDrops.SelectMany(Needed).ToList();
            var withSameName = _target.Entries.Where(entry => entry.Owner.Deployment == settings.Deployment).ToList();
            _mayBeHeld.UnionWith(withSameName.Where(entry => Lacks(entry, keys)));

            _target.BackUp(settings, _now + _clockError, keys, steps);

            Assert.Empty(others.Concat(needed).Except(_target.Entries));
            Assert.Empty(_target.Entries.Where(entry => entry.Backup.Hold is not null).Except(_mayBeHeld));
            var added = EntriesOf(settings).Except(own).SingleOrDefault();
            if (own.LastOrDefault(entry => entry.IsGood) is { } lastGood && added is null)
                Assert.Contains(lastGood, _target.Entries);
            if (steps == int.MaxValue && _target.Capacity == int.MaxValue)
                Assert.NotNull(added);
            if (added is not null && own is [.., var previous] && Lacks(previous, keys))
                RecordDrop(previous, added, own);

            // Only the clocks order the backups of different keys.
            var last = withSameName.FindLast(entry => entry.Owner.Origin() == settings.Origin());
            var hasRotated = last is { IsReadable: true } && !own.Contains(last) && !_hasClockJumped;
            if (added is not null && hasRotated && Lacks(last!, keys))
                RecordDrop(last!, added, EntriesOf(last!.Owner));
        }

        private void RecordDrop(Entry previous, Entry added, List<Entry> earlier)
        {
            if (previous.IsReadable)
            {
                Assert.NotNull(previous.Backup.Hold);
                Assert.Contains(earlier.LastOrDefault(entry => entry.IsGood) ?? previous, _target.Entries);
            }
            else if (previous.Backup.Hold is not null
                || earlier.Any(entry => entry.Backup.Manifest!.Time > previous.Backup.Manifest!.Time))
            {
                // Only its clock says that an unreadable backup is the newest, and a release can't be revoked in it.
                return;
            }

            _witnesses[previous] = added;
            if (!_beforeDrops.Contains(previous))
                _beforeDrops.Add(previous);
        }

        /// <summary>The backups that must stay for a drop.</summary>
        private IEnumerable<Entry> Needed(Entry last)
        {
            if (last.Backup.Hold is null)
                return [last];
            var good = LastGoodUpTo(last, entry => entry.IsGood);
            var tested = LastGoodUpTo(last, entry => entry.IsGood && entry.Backup.Test?.HasPassed == true);
            return new[] { last, good, tested }.OfType<Entry>();
        }

        private void CheckRestores()
        {
            foreach (var last in _beforeDrops)
            {
                if (LastGoodUpTo(last, entry => entry.IsGood) is { } good)
                    Assert.Equal(good.Backup.Id, Choose(good.Backup.Id, good.Owner));
                foreach (var key in s_keys.Where(key => last.IsReadable || CanReadHold(last, key)))
                {
                    var reader = last.Owner with { KeyFingerprint = key };
                    Assert.Contains(last.Backup.Id, _target.Read(reader).Held.Select(backup => backup.Id));
                    Assert.Contains(Choose(RestoreRequest.Latest, reader), new[] { null, last.Backup.Id });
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
