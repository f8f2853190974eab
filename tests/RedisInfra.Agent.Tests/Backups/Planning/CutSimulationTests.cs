using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Files;

namespace RedisInfra.Agent.Tests.Backups.Planning;

/// <summary>
/// Clients write to three shards. Pauses end at any moment, replicas lag, and anything may happen between two steps.
/// </summary>
public class CutSimulationTests
{
    private const int Runs = 10_000;

    [Fact]
    public void Cut_ThatIsAccepted_HasTheDataOfOneMoment()
    {
        var runs = Enumerable.Range(0, Runs).Select(seed => (Seed: seed, Run: new World(seed).Run())).ToList();

        Assert.DoesNotContain(runs, one => one.Run is { IsSteady: true, IsOfCut: true, IsOfOneMoment: false });
        Assert.InRange(runs.Count(one => one.Run is { IsSteady: true, IsOfCut: true }), Runs / 10, Runs);
        // Neither check is enough alone.
        Assert.Contains(runs, one => one.Run is { IsSteady: true, IsOfOneMoment: false });
        Assert.Contains(runs, one => one.Run is { IsOfCut: true, IsOfOneMoment: false });
    }

    private sealed class World(int seed)
    {
        private readonly Random _random = new(seed);
        private readonly List<Shard> _shards = [];
        private readonly HashSet<string> _moments = [];

        public (bool IsSteady, bool IsOfCut, bool IsOfOneMoment) Run()
        {
            _shards.AddRange(Enumerable.Range(0, 3).Select(i => new Shard(i, hasReplica: _random.Next(3) > 0)));
            var first = Each(shard =>
            {
                shard.IsPaused = true;
                return shard.Read();
            });
            var second = Each(shard => shard.Read());
            var files = Each(shard => shard.Snapshot(isBehind: _random.Next(2) == 0));
            var after = Each(shard => shard.Read());

            BackupSettings settings =
                new("", BackupTopology.Twemproxy, [.. first.Select(reading => reading.Server)], "", "", new(1));
            return (
                ConsistentSnapshotPlanner.Check(settings, first, second) is [],
                files.Select((file, i) => ConsistentSnapshotPlanner.IsOfCut(second[i], file.Head, after[i]))
                    .All(isOfCut => isOfCut),
                _moments.Contains(string.Join(' ', files.Select(file => file.Writes))));
        }

        private List<T> Each<T>(Func<Shard, T> step) => [.. _shards.Select(shard =>
        {
            for (var events = _random.Next(1, 5); events > 0; events--)
            {
                _shards[_random.Next(_shards.Count)].Happen(_random.Next(20));
                _moments.Add(string.Join(' ', _shards.Select(one => one.Writes)));
            }

            return step(shard);
        })];
    }

    /// <summary>A master of Redis 7.0, and perhaps its replica.</summary>
    private sealed class Shard(int number, bool hasReplica)
    {
        private const int PingBytes = 14, ShortestWriteBytes = 17;
        private long _offset;
        private bool _wasCopied;
        private (long Offset, int Writes) _lastRead;

        public bool IsPaused { get; set; }

        public int Writes { get; private set; }

        private bool HasBacklog => hasReplica || _wasCopied;

        public void Happen(int dice)
        {
            var isWrite = dice > 2 && !IsPaused;
            IsPaused &= dice > 1;
            Writes += isWrite ? 1 : 0;
            _offset += !HasBacklog ? 0 : isWrite ? ShortestWriteBytes : dice == 2 ? PingBytes : 0;
        }

        public ServerReading Read()
        {
            _lastRead = (_offset, Writes);
            return new(
                new($"{number}", "s", number),
                $"role:master\nmaster_replid:x\nmaster_repl_offset:{_offset}\nrdb_changes_since_last_save:{Writes}\n"
                + $"repl_backlog_active:{(HasBacklog ? 1 : 0)}");
        }

        /// <param name="isBehind">Whether the replica has nothing that came after the last reading.</param>
        public (int Writes, SnapshotHead Head) Snapshot(bool isBehind)
        {
            _wasCopied = true;
            var (offset, writes) = hasReplica && isBehind ? _lastRead : (_offset, Writes);
            var fields = new Dictionary<string, string> { ["repl-id"] = "x", ["repl-offset"] = $"{offset}" };
            return (writes, new("", fields, IsEmpty: false));
        }
    }
}
