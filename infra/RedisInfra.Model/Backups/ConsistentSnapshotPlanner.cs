using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Backups;

/// <summary>
/// A cut is a snapshot of every shard from the same moment. All masters are paused and read twice, and then the
/// snapshots begin. No clock is trusted: the readings prove that there was a moment without writes, and the offset in
/// each snapshot proves that it is from that moment. See docs/adr/0028-backups.md.
/// </summary>
public static class ConsistentSnapshotPlanner
{
    /// <summary>A paused master still sends PING to its replicas. Every write is longer.</summary>
    private const int PingBytes = 14;

    /// <summary>
    /// The pause of each attempt. Nobody ends it early, because that would also end the pause of a handover. A server
    /// may take 100 ms more to notice its end.
    /// </summary>
    public static IReadOnlyList<TimeSpan> Pauses { get; } =
        [.. new[] { 100, 200, 400, 400, 700, 700, 700, 700 }.Select(time => TimeSpan.FromMilliseconds(time))];

    /// <summary>Chooses the master and the source of each shard.</summary>
    /// <param name="settings">The declared servers.</param>
    /// <param name="readings">Those that answer.</param>
    public static ConsistentSnapshotPlan Plan(BackupSettings settings, IReadOnlyList<ServerReading> readings)
    {
        List<SnapshotShard> shards =
        [
            .. from master in readings
               where master.IsMaster
               let replicas = readings.Where(one => one.IsLinked && one.ReplicationId == master.ReplicationId)
               select new SnapshotShard(
                   master, replicas.OrderBy(one => one.IsSaving).ThenByDescending(one => one.Offset)
                       .FirstOrDefault(master)),
        ];
        // Its master doesn't answer, and may be the one that clients use.
        var astray = readings.Where(one => one.IsLinked && one.Node is null
            && shards.All(shard => shard.Master.ReplicationId != one.ReplicationId));
        return new(
            shards,
            [
                .. Gaps(settings, [.. shards.Select(shard => shard.Master)]),
                .. astray.Select(one => $"{one.Server} follows a master that wasn't found"),
                .. shards.Where(shard => settings.Restore is null && shard.Source.IsSaving)
                    .Select(shard => $"{shard.Source.Server} is saving"),
            ]);
    }

    /// <summary>Why two readings of all paused masters don't prove a cut; empty if they do.</summary>
    /// <param name="settings">The declared servers.</param>
    /// <param name="first">The first readings.</param>
    /// <param name="second">The second ones, in the same order. They begin when all first ones have ended.</param>
    public static IReadOnlyList<string> Check(
        BackupSettings settings, IReadOnlyList<ServerReading> first, IReadOnlyList<ServerReading> second) =>
    [
        .. Gaps(settings, [.. second.Where(master => master.IsMaster)]),
        .. first.Zip(second).Where(pair => !IsUnchanged(pair.First, pair.Second))
            .Select(pair => $"{pair.First.Server} didn't stay paused"),
    ];

    /// <summary>Whether the source has exactly the data of its paused master.</summary>
    public static bool HasCaughtUp(SnapshotShard shard) =>
        shard.Source.ReplicationId == shard.Master.ReplicationId && HasNoWrite(shard.Master, shard.Source.Offset);

    /// <summary>Whether a snapshot has exactly the data of the paused master.</summary>
    /// <param name="master">Its second reading.</param>
    /// <param name="head">The start of the snapshot.</param>
    /// <param name="after">The master after the snapshot has begun.</param>
    public static bool IsOfCut(ServerReading master, SnapshotHead head, ServerReading after) =>
        // The offset of a master that has never had a replica doesn't count writes. The first snapshot changes that.
        master.Info.Number("repl_backlog_active") == 0 ? IsUnchanged(master, after)
        : head.ReplicationId == master.ReplicationId && head.Offset is { } offset && HasNoWrite(master, offset);

    /// <summary>The ring of a pool; null if its shards have none.</summary>
    public static RingPool? RingOf(IEnumerable<ServerReading> masters) =>
        masters.Select(master => master.Fence).MaxBy(fence => fence?.Generation)?.Ring;

    private static bool HasNoWrite(ServerReading master, long offset) => offset - master.Offset is 0 or PingBytes;

    private static bool IsUnchanged(ServerReading before, ServerReading after) =>
        after.IsMaster && HasNoWrite(before, after.Offset)
        && new[] { "run_id", "rdb_changes_since_last_save" }.All(
            field => before.Info.Text(field) == after.Info.Text(field));

    /// <summary>Why these masters may not have every key exactly once.</summary>
    private static IEnumerable<string> Gaps(BackupSettings settings, IReadOnlyList<ServerReading> masters) =>
        settings.Topology == BackupTopology.Cluster ? SlotGaps(masters) : ShardGaps(settings, masters);

    private static IEnumerable<string> SlotGaps(IReadOnlyList<ServerReading> masters)
    {
        var found = SlotSet.Empty;
        foreach (var master in masters)
        {
            var slots = master.Node!.Slots;
            if (master.AreSlotsMoving)
                yield return $"slots move from or to {master.Server}";
            if (found.Overlaps(slots))
                yield return $"{master.Server} and another master claim the same slots";
            found = found.Union(slots);
        }

        if (SlotSet.All.Except(found) is { IsEmpty: false } missing)
            yield return $"no master answers for {Amounts.Count(missing.Count, "slot")}";
    }

    private static IEnumerable<string> ShardGaps(BackupSettings settings, IReadOnlyList<ServerReading> masters)
    {
        // The ring in use says which shards have keys. The declared ones may be those of the next ring.
        var shards = RingOf(masters)?.Servers.Select(server => server.Name)
            ?? settings.Servers.Select(server => server.Shard).Distinct();
        foreach (var shard in shards)
        {
            if (masters.Count(master => master.Server.Shard == shard) is not 1 and var count)
                yield return count == 0 ? $"no master answers for {shard}" : $"{shard} has {count} masters";
        }

        if (masters.Any(master => master.IsRingMoving))
            yield return "keys move to another ring";
    }
}
