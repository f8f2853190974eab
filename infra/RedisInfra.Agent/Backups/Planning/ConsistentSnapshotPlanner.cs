using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Ring;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>
/// A consistent snapshot has the data of every shard from the same moment. All masters are paused and read twice, and
/// then the snapshots begin. No clock is trusted: the readings prove that there was a moment without writes, and the
/// offset in each snapshot proves that it is from that moment. A single snapshot is from one moment anyway, so a
/// deployment with one shard isn't paused. See docs/adr/0028-backups.md.
/// </summary>
public static class ConsistentSnapshotPlanner
{
    /// <summary>
    /// A paused master still sends PING to its replicas, which adds this many bytes to its offset. Every write adds
    /// more.
    /// </summary>
    private const int PingBytes = 14;

    /// <summary>
    /// The pause of each attempt. Nobody ends a pause early, because that would also end the pause of a switchover. A
    /// server may take 100 ms more to notice the end.
    /// </summary>
    public static IReadOnlyList<TimeSpan> Pauses { get; } =
        [.. new[] { 100, 200, 400, 400, 700, 700, 700, 700 }.Select(time => TimeSpan.FromMilliseconds(time))];

    /// <summary>Chooses the master and the source of each shard.</summary>
    /// <param name="settings">The declared servers.</param>
    /// <param name="readings">The readings of the servers that answer.</param>
    public static ConsistentSnapshotPlan Plan(BackupSettings settings, IReadOnlyList<ServerReading> readings)
    {
        var masters = readings.Where(reading => reading.IsMaster).ToList();
        var shards = masters.ConvertAll(master => new SnapshotShard(master, ChooseSource(master, readings)));

        // An orphan is a linked replica whose master didn't answer. That master may be the one that clients use.
        var orphans = readings.Where(reading => reading.IsLinked && reading.Node is null)
            .Where(replica => masters.All(master => master.ReplicationId != replica.ReplicationId));
        var saving = shards.Where(shard => settings.Restore is null && shard.Source.IsSaving);
        List<string> obstacles =
        [
            .. Gaps(settings, masters),
            .. orphans.Select(replica => $"{replica.Server} follows a master that wasn't found"),
            .. saving.Select(shard => $"{shard.Source.Server} is saving"),
        ];
        return new(shards, obstacles);
    }

    /// <summary>Why two readings of all paused masters don't prove a moment without writes; empty if they do.</summary>
    /// <param name="settings">The declared servers.</param>
    /// <param name="first">The first readings.</param>
    /// <param name="second">
    /// The second readings, in the same order. They begin after all first readings have ended.
    /// </param>
    public static IReadOnlyList<string> Check(
        BackupSettings settings, IReadOnlyList<ServerReading> first, IReadOnlyList<ServerReading> second) =>
    [
        .. Gaps(settings, [.. second.Where(master => master.IsMaster)]),
        .. first.Zip(second).Where(pair => !IsUnchanged(pair.First, pair.Second))
            .Select(pair => $"{pair.First.Server} didn't stay paused"),
    ];

    /// <summary>Whether the source has all writes of its master's reading, and no later write during a pause.</summary>
    public static bool HasCaughtUp(SnapshotShard shard)
    {
        var (master, source) = shard;
        var hasAllWrites = shard.IsPaused ? HasNoWrite(master, source.Offset) : source.Offset >= master.Offset;
        return source.ReplicationId == master.ReplicationId && hasAllWrites;
    }

    /// <summary>Whether a snapshot has every write that a master without a pause had at the backup's start.</summary>
    /// <inheritdoc cref="IsOfCut" path="/param"/>
    public static bool HasEarlierWrites(ServerReading master, SnapshotHead head, ServerReading after)
    {
        if (!master.IsMaster)
            return false;

        // A master that has never had a replica makes the snapshot itself, and gets a new replication id with it.
        if (master.Info.Number("repl_backlog_active") == 0)
            return after.IsMaster && after.Info.Text("run_id") == master.Info.Text("run_id");
        return head.ReplicationId == master.ReplicationId && head.Offset >= master.Offset;
    }

    /// <summary>Whether a snapshot has exactly the data of the paused master.</summary>
    /// <param name="master">Its last reading before the snapshot.</param>
    /// <param name="head">The start of the snapshot.</param>
    /// <param name="after">The master after the snapshot has begun.</param>
    public static bool IsOfCut(ServerReading master, SnapshotHead head, ServerReading after)
    {
        // The offset of a master that has never had a replica doesn't count writes. It only begins to count them with
        // the first snapshot, so the master's readings are compared instead.
        if (master.Info.Number("repl_backlog_active") == 0)
            return IsUnchanged(master, after);

        return head.ReplicationId == master.ReplicationId && head.Offset is { } offset && HasNoWrite(master, offset);
    }

    /// <summary>The ring of a pool; null if its shards have none.</summary>
    public static RingPool? RingOf(IEnumerable<ServerReading> masters) =>
        masters.Select(master => master.Fence).MaxBy(fence => fence?.Generation)?.Ring;

    private static bool HasNoWrite(ServerReading master, long offset) => offset - master.Offset is 0 or PingBytes;

    private static bool IsUnchanged(ServerReading before, ServerReading after)
    {
        return after.IsMaster && HasNoWrite(before, after.Offset)
            && IsSame("run_id") && IsSame("rdb_changes_since_last_save");

        bool IsSame(string field) => before.Info.Text(field) == after.Info.Text(field);
    }

    /// <summary>The idle replica with the most data; the master itself if it has no linked replica.</summary>
    private static ServerReading ChooseSource(ServerReading master, IEnumerable<ServerReading> readings) => readings
        .Where(reading => reading.IsLinked && reading.ReplicationId == master.ReplicationId)
        .OrderBy(replica => replica.IsSaving)
        .ThenByDescending(replica => replica.Offset)
        .FirstOrDefault(master);

    /// <summary>Why these masters may not have every key exactly once; empty if they do.</summary>
    private static IEnumerable<string> Gaps(BackupSettings settings, IReadOnlyList<ServerReading> masters) =>
        settings.Topology == BackupTopology.Cluster ? SlotGaps(masters) : ShardGaps(settings, masters);

    private static IEnumerable<string> SlotGaps(IReadOnlyList<ServerReading> masters)
    {
        var covered = SlotSet.Empty;
        foreach (var master in masters)
        {
            var slots = master.Node!.Slots;
            if (master.AreSlotsMoving)
                yield return $"slots move from or to {master.Server}";
            if (covered.Overlaps(slots))
                yield return $"{master.Server} and another master claim the same slots";
            covered = covered.Union(slots);
        }

        if (SlotSet.All.Except(covered) is { IsEmpty: false } missing)
            yield return $"no master answers for {Amounts.Count(missing.Count, "slot")}";
    }

    private static IEnumerable<string> ShardGaps(BackupSettings settings, IReadOnlyList<ServerReading> masters)
    {
        // The ring in use says which shards have keys. The declared shards may already belong to the next ring.
        var shards = RingOf(masters)?.Servers.Select(server => server.Name)
            ?? settings.Servers.Select(server => server.Shard).Distinct();
        foreach (var shard in shards)
        {
            var count = masters.Count(master => master.Server.Shard == shard);
            if (count != 1)
                yield return count == 0 ? $"no master answers for {shard}" : $"{shard} has {count} masters";
        }

        if (masters.Any(master => master.IsRingMoving))
            yield return "keys move to another ring";
    }
}

/// <summary>The servers of a consistent snapshot, or why none can be taken now.</summary>
/// <param name="Shards">All shards; not to be used if there are obstacles.</param>
/// <param name="Obstacles">Each is a clause, such as "shard-1 has no master that answers".</param>
public sealed record ConsistentSnapshotPlan(IReadOnlyList<SnapshotShard> Shards, IReadOnlyList<string> Obstacles);
