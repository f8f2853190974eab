using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Backups;
using RedisInfra.Model.Backups.Restores;
using Keys = System.Collections.Generic.HashSet<(int Database, string Key)>;

namespace RedisInfra.Agent.Tests.Servers.Planning;

/// <summary>After any history, a restore brings back the newest copy from before the chosen loss.</summary>
public sealed class FlushHistoryTests
{
    private const int Databases = 3;

    [Fact]
    public void Restore_AfterRandomHistories_BringsBackTheNewestCopyFromBeforeTheLoss() =>
        Seeds.AllPass(0, 500, seed => new History(new Random(seed)).Check());

    /// <summary>The keys of a shard at a moment: before a flush, or in a backup.</summary>
    private sealed record Copy(string Id, int Shard, DateTimeOffset Time, Keys Keys, IReadOnlyList<int> Databases);

    private sealed class History(Random random)
    {
        private readonly FlushingShard[] _shards = [new(0), new(1)];
        private readonly List<Copy> _flushes = [];
        private readonly List<Copy> _backups = [];
        private DateTimeOffset _now = DateTimeOffset.UnixEpoch;

        public void Check()
        {
            Array.ForEach(_shards, shard => shard.Look(_now));
            for (var steps = random.Next(40); steps > 0; steps--)
                Step(random.Next(_shards.Length));

            var members = _shards.Select(
                (shard, i) => new MemberFlushes($"{i}", i, random.Next(10) == 0 ? null : shard.Flushes)).ToList();
            var rows = _backups.DistinctBy(copy => copy.Id).Select(copy => new BackupRow(
                copy.Id, copy.Time, "", "", _shards.Length, copy.Keys.Count, Bytes: 0, IsEncrypted: false)).ToList();
            var ids = _shards.SelectMany(shard => shard.Flushes).Select(flush => flush.Id);
            foreach (var id in ids.Append(null))
                Judge(RestoreSources.Choose(members, rows, new RestoreScope(), id), members, id);
        }

        private void Step(int number)
        {
            var shard = _shards[number];
            _now = _now.AddMinutes(1);
            switch (random.Next(10))
            {
                case < 5:
                    shard.Write(random.Next(Databases), $"{_now.ToUnixTimeSeconds()}");
                    break;
                case < 8:
                    Flush(number, random.Next(3) == 0 ? null : random.Next(Databases));
                    break;
                case 8:
                    shard.Rewrite();
                    break;
                default:
                    int[] all = [.. Enumerable.Range(0, Databases)];
                    _backups.AddRange(_shards.Select((one, i) => new Copy($"{_now:t}", i, _now, [.. one.Keys], all)));
                    break;
            }

            Assert.Empty(shard.Look(_now));
        }

        private void Flush(int number, int? database)
        {
            var shard = _shards[number];
            shard.IsLinked = random.Next(5) > 0;
            // The agent hasn't seen this write yet.
            if (shard.IsLinked && random.Next(2) == 0)
                shard.Write(random.Next(Databases), $"last-{_now.ToUnixTimeSeconds()}");
            Keys before = [.. shard.Keys];
            shard.Flush(database);

            var emptied = before.Except(shard.Keys).Select(key => key.Database).Distinct().Order().ToList();
            var noted = shard.Look(_now);
            Assert.Equal(emptied, noted.SelectMany(flush => flush.Keys.Keys).Order());
            _flushes.AddRange(noted.Select(flush => new Copy(flush.Id, number, _now, before, emptied)));
        }

        private void Judge(SourceChoice choice, List<MemberFlushes> members, string? id)
        {
            Assert.Equal(members.Exists(member => member.Flushes is null), choice is SourceChoice.Unknown);
            if (choice is SourceChoice.Unknown)
                return;

            var places = _flushes.SelectMany(flush => flush.Databases, (flush, database) => (flush.Shard, database));
            var isRepeated = places.Distinct().Count() < places.Count();
            var hasNewerBackup = _flushes.Exists(flush => _backups.Exists(backup => backup.Time > flush.Time));
            Assert.Equal(id is null && (isRepeated || hasNewerBackup), choice is SourceChoice.Open);
            Assert.Equal(_flushes.Count == 0, choice is SourceChoice.NoFlush);
            if (choice is not SourceChoice.Chosen chosen)
                return;

            var expected = from loss in _flushes
                           where id is null || loss.Id == id
                           from database in loss.Databases
                           from key in NewestCopy(loss, database)?.Keys ?? []
                           where key.Database == database
                           select key;
            Assert.Equal(expected.Order(), Restore(chosen.Sources.Where(source => source.Exists)).Order());
        }

        private Copy? NewestCopy(Copy loss, int database) => _flushes
            .Where(copy => _shards[copy.Shard].Flushes.Exists(flush => flush.Id == copy.Id && flush.IsKept()))
            .Concat(_backups)
            .Where(copy => copy.Shard == loss.Shard && copy.Databases.Contains(database) && copy.Time <= loss.Time)
            .MaxBy(copy => copy.Time);

        /// <summary>Does what the Jobs do: each takes the databases of its scope from all of its files.</summary>
        private IEnumerable<(int, string)> Restore(IEnumerable<LossSource> sources) =>
            from job in FlushUndo.SplitIntoJobs(sources)
            let scope = FlushUndo.ScopeOf(job)
            from keys in job[0].Backup is { } backup
                ? _backups.Where(copy => copy.Id == backup.Id && scope.Shards.Contains(copy.Shard)).Select(c => c.Keys)
                : FlushUndo.PlanAofs(job).Choice.Flushed.Select(file => Replay(file.Name.Split('/')))
            from key in keys
            where scope.HasDatabase(key.Database)
            select key;

        private Keys Replay(string[] podAndId) => _shards[int.Parse(podAndId[0])].Replay(podAndId[1]);
    }
}
