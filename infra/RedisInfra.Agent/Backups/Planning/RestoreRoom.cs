using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Rollout;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>
/// Decides whether the keys of a restore fit into maxmemory, for the preview, the Job and the test restore. A backup of
/// full servers fits into servers of the same size, as long as these are then no fuller than the old ones. In any other
/// case, keys are only evicted with the user's consent.
/// </summary>
/// <param name="settings">The deployment that gets the keys, and its request.</param>
/// <param name="backupId">The id of the backup; null for plain files.</param>
/// <param name="files">The files, as their manifest or their loaded server describes them.</param>
public sealed class RestoreRoom(BackupSettings settings, string? backupId, IReadOnlyList<BackupFile> files)
{
    /// <summary>The keys of a server that has used less of its maxmemory fit without any headroom.</summary>
    private const int FullPercent = 75;

    /// <summary>The keys of an interrupted run and the estimate for the other keys don't add up exactly.</summary>
    private const int ContinuedPercent = 102;

    /// <summary>A server holds a command and a second buffer of its size, and the allocator rounds both up.</summary>
    private const double BuffersPerPayload = 2.5;

    private const string MoreMemory = "Give the servers more memory, or declare more shards.";

    private RestoreRequest Request => settings.Restore!;

    private bool IsCluster => settings.Topology == BackupTopology.Cluster;

    private long Keys => files.Sum(file => file.Keys);

    private Consent Consent => new(
        Request.AllowDataLoss,
        Consent.Next(
            settings.Deployment,
            [backupId ?? string.Join('\n', Request.Files), Request.Scope.Describe(), $"{Request.MaxMemory}"]));

    /// <summary>Whether the files are from full servers, and the deployment has at least as much room.</summary>
    private bool HasSameRoom
    {
        get
        {
            var hasSameShape = files.Count == settings.CountShards()
                && files.All(file => (file.Slots is not null) == IsCluster);
            var hasSameLimit = files.All(file => file.MaxMemory > 0 && file.MaxMemory <= Request.MaxMemory);
            var wasFull = files.Any(file => file.UsedMemory * 100 >= Request.MaxMemory * FullPercent);
            return hasSameShape && hasSameLimit && wasFull;
        }
    }

    /// <summary>The memory that a key needs beyond its own, while it arrives in one RESTORE.</summary>
    public static long SurgeOf(long payload, long memory) => (long)(BuffersPerPayload * payload) - memory;

    /// <summary>The refusal of a preview, which only knows the manifest and the declaration; null for none.</summary>
    public Diagnostic? CheckDeclared() => Refusal(DeclaredLoad());

    /// <summary>The keys that a preview expects to be evicted, as a noun phrase; null if all keys fit.</summary>
    public string? ExpectedLoss() => DeclaredLoad() is { Fits: false } load ? LossOf(load) : null;

    /// <summary>
    /// Whether a master only becomes as full as the old one was. Only such a master may use the headroom, and may evict
    /// keys without consent.
    /// </summary>
    /// <param name="master">The master before the restore writes.</param>
    /// <param name="bytes">The memory that the keys which it lacks take in the temporary server.</param>
    public bool WasAsFull(ServerReading master, long bytes)
    {
        if (!HasSameRoom)
            return false;

        var shard = master.Server.Shard;
        var old = files.FirstOrDefault(file => file.Shard == shard) ?? files[settings.ShardNames().IndexOf(shard)];
        var limit = master.Restore == "" ? old.DataMemory : old.DataMemory * ContinuedPercent / 100;
        return master.Info.KeyCount == 0 || master.Info.DataMemory + bytes <= limit;
    }

    /// <summary>The refusal of a master before the first write; null if the master can get its keys.</summary>
    /// <param name="master">The master.</param>
    /// <param name="bytes">The memory that the keys which it lacks take in the temporary server.</param>
    /// <param name="keys">The number of these keys.</param>
    public Diagnostic? Check(ServerReading master, long bytes, long keys)
    {
        var info = master.Info;
        var maxMemory = MaxMemoryOf(master);
        if (maxMemory == 0)
            return null;

        var wasAsFull = WasAsFull(master, bytes);
        // The old servers had the same overhead, so an estimate could only refuse keys that are known to fit.
        if (!wasAsFull)
            bytes += OverheadOf(master, info.KeyCount + keys) - OverheadOf(master, info.KeyCount);
        var backlog = info.Number("repl_backlog_active") * info.Number("repl_backlog_size");
        var room = maxMemory - info.Number("used_memory_startup") - backlog;
        var headroom = wasAsFull ? HeadroomOf(maxMemory) : 0;

        // The keys of an earlier attempt are among the keys to restore. Even an empty server holds some memory.
        var isContinued = info.KeyCount > 0 && master.Restore != "" && !Request.Scope.IsPartial();
        return Refusal(isContinued
            ? new(master.Server.Shard, bytes + info.DataMemory, keys + info.KeyCount, room, headroom)
            : new(master.Server.Shard, bytes, keys, room - info.DataMemory, headroom));
    }

    /// <summary>The refusal of a master that could evict its keys while a key arrives; null for none.</summary>
    /// <param name="master">The master.</param>
    /// <param name="bytes">The memory that the keys which it lacks take in the temporary server.</param>
    /// <param name="key">Among the keys that are sent whole, the one with the largest <see cref="SurgeOf"/>.</param>
    public Diagnostic? CheckSurge(ServerReading master, long bytes, LargeKey key)
    {
        var maxMemory = MaxMemoryOf(master);
        var limit = maxMemory + (WasAsFull(master, bytes) ? HeadroomOf(maxMemory) : 0);
        // The key may be the last one to arrive.
        var peak = master.Info.CountedMemory + Math.Max(bytes, key.Memory) + SurgeOf(key.Bytes, key.Memory);
        if (!HasKeysAtRisk(master) || peak <= limit)
            return null;

        var finding = SharedErrors.KeysDoNotFit.At(
            master.Server.Shard,
            $"{LargeKeyRules.Describe(key)} The server may need {Amounts.Bytes(peak)} for a moment, and would evict "
            + $"its keys, because its maxmemory is {Amounts.Bytes(maxMemory)}.",
            remedy: "Give the servers more memory until the restore has finished.");
        return Consent.Refusal(new(RiskKind.Loss, finding) { Loss = "the keys that the server evicts" });
    }

    /// <summary>Whether a payload can be tried now, which is before maxmemory is raised.</summary>
    public bool MayTry(ServerReading master, long payload) =>
        !HasKeysAtRisk(master) || Consent.AllowsLoss(SharedErrors.KeysDoNotFit)
        || master.Info.CountedMemory + SurgeOf(payload, memory: 0) <= master.Info.Number("maxmemory");

    /// <summary>Why a restore has failed although it has copied all keys; null if it hasn't.</summary>
    /// <param name="masters">The masters afterwards, except masters that <see cref="WasAsFull"/> accepts.</param>
    /// <param name="evicted">The keys that they have evicted meanwhile.</param>
    public Diagnostic? CheckResult(IReadOnlyList<ServerReading> masters, long evicted)
    {
        var willEvict = masters.Any(master => IsOverfull(master) && Evicts(master));
        var mayEvict = Consent.AllowsLoss(SharedErrors.KeysDoNotFit);
        if (mayEvict || (evicted == 0 && !willEvict))
            return null;

        var why = evicted > 0
            ? $"the servers have evicted {Amounts.Count(evicted, "key")}"
            : "the keys exceed maxmemory, so the servers would evict some of them";
        var finding = SharedErrors.RestoreStopped.At(
            settings.Deployment, $"The restore has stopped: {why}. The keys that were written so far stay.",
            remedy: "Give the servers more memory. Running the same command again continues.");
        return Consent.Refusal(new(RiskKind.Loss, finding) { Loss = "the keys that don't fit" });
    }

    /// <summary>The clauses of a restore's summary about full servers.</summary>
    /// <param name="masters">All masters afterwards.</param>
    /// <param name="evicted">The keys that they have evicted meanwhile.</param>
    public IEnumerable<string> Summarize(IReadOnlyList<ServerReading> masters, long evicted)
    {
        if (evicted > 0)
            yield return $"the servers have evicted {Amounts.Count(evicted, "key")}";
        var full = masters.Where(IsOverfull).ToList();
        if (full.Count > 0)
        {
            var shards = Amounts.List([.. full.Select(master => master.Server.Shard)]);
            var effect = full.Any(Evicts) ? "keys will be evicted" : "writes are refused";
            yield return $"maxmemory is reached on {shards}, so {effect}";
        }
    }

    private static int SlotsOf(BackupFile file) =>
        file.Slots is { } slots ? SlotSet.Parse(slots).Count : SlotRange.SlotCount;

    private static bool Evicts(ServerReading master) => EvictionPolicy.CanEvict(master.Info);

    private static bool HasKeysAtRisk(ServerReading master) =>
        master.Info.KeyCount > 0 && master.Info.Number("maxmemory") > 0 && Evicts(master);

    private static long HeadroomOf(long maxMemory) => RestoreHeadroom.Raise(maxMemory) - maxMemory;

    /// <summary>The memory that the keys of a file would take outside of a Redis Cluster.</summary>
    private static long BytesOf(BackupFile file)
    {
        if (file.Slots is null)
            return file.DataMemory;
        return file.DataMemory - ClusterOverhead.Estimate(file.WriterVersion(), SlotsOf(file), file.Keys);
    }

    private bool IsOverfull(ServerReading master) =>
        MaxMemoryOf(master) is > 0 and var maxMemory && master.Info.CountedMemory > maxMemory;

    /// <summary>The maxmemory that a master has after the restore.</summary>
    private long MaxMemoryOf(ServerReading master)
    {
        var current = master.Info.Number("maxmemory");
        return current == RestoreHeadroom.Raise(Request.MaxMemory) ? Request.MaxMemory : current;
    }

    /// <summary>The memory that a master needs for so many keys because it is in a Redis Cluster.</summary>
    private long OverheadOf(ServerReading master, long keys)
    {
        if (master.Node is not { } node || keys == 0)
            return 0;
        var slots = Math.Min(node.Slots.Count, files.Sum(SlotsOf));
        return ClusterOverhead.Estimate(ServerVersion.Of(master.Info), slots, keys);
    }

    /// <summary>All shards together. Null if only the Job can measure the keys, or if there is no limit.</summary>
    private Load? DeclaredLoad()
    {
        if (Request.MaxMemory == 0 || Request.Scope.IsPartial())
            return null;

        var bytes = files.Sum(BytesOf);
        if (IsCluster && !HasSameRoom && ServerVersion.OfImage(settings.Image) is { } server)
            bytes += ClusterOverhead.Estimate(server, SlotRange.SlotCount, Keys);
        var shards = settings.CountShards();
        var room = (Request.MaxMemory - Request.Backlog) * shards;
        return new(settings.Deployment, bytes, Keys, room, HasSameRoom ? HeadroomOf(Request.MaxMemory) * shards : 0);
    }

    private Diagnostic? Refusal(Load? load)
    {
        if (load is null || load.Fits)
            return null;

        var finding = SharedErrors.KeysDoNotFit.At(
            load.Where,
            $"The keys need {Amounts.Bytes(load.Bytes)} of memory, and maxmemory leaves room for "
            + $"{Amounts.Bytes(Math.Max(0, load.Room))}.",
            remedy: MoreMemory);
        if (EvictableShare() < load.ExcessShare)
            return finding;
        return Consent.Refusal(new(RiskKind.Loss, finding) { Loss = LossOf(load) });
    }

    private string LossOf(Load load)
    {
        var keys = Math.Max(1, (long)Math.Ceiling(load.Keys * load.ExcessShare));
        return $"about {Amounts.Count(keys, "key")} that {Request.Policy} evicts";
    }

    private double EvictableShare()
    {
        if (EvictionPolicy.EvictsAnyKey(Request.Policy))
            return 1;
        if (!EvictionPolicy.EvictsOnlyExpiringKeys(Request.Policy))
            return 0;
        return 1 - ((double)files.Sum(file => file.PersistentKeys.Values.Sum()) / Math.Max(1, Keys));
    }

    /// <summary>Keys, and the bytes that maxmemory leaves for them.</summary>
    private sealed record Load(string Where, long Bytes, long Keys, long Room, long Headroom)
    {
        public bool Fits => Bytes <= Math.Max(0, Room + Headroom);

        public double ExcessShare => 1 - ((double)Math.Max(0, Room) / Bytes);
    }
}
