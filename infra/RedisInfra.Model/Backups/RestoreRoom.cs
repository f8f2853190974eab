using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Servers;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Backups;

/// <summary>
/// Decides whether the keys of a restore fit into maxmemory, for the preview, the Job and the test restore. A backup of
/// full servers fits into servers of the same size, which are then as full as the old ones. In any other case, keys are
/// only evicted with the user's consent.
/// </summary>
/// <param name="settings">The deployment that gets the keys, and its request.</param>
/// <param name="backupId">The id of the backup; null for plain files.</param>
/// <param name="files">The files, as their manifest or their loaded server describes them.</param>
public sealed class RestoreRoom(BackupSettings settings, string? backupId, IReadOnlyList<BackupFile> files)
{
    /// <summary>The keys of a server that has used less of its maxmemory fit without any headroom.</summary>
    private const int FullPercent = 75;

    private const string MoreMemory = "Give the servers more memory, or declare more shards.";

    private RestoreRequest Request => settings.Restore!;

    private bool IsCluster => settings.Topology == BackupTopology.Cluster;

    private long Keys => files.Sum(file => file.Keys);

    private Consent Consent => new(
        Request.AllowDataLoss,
        Consent.Next(
            settings.Deployment,
            [backupId ?? string.Join('\n', Request.Files), Request.Scope.Describe(), $"{Request.MaxMemory}"]));

    /// <summary>Whether the files are from full servers, and the deployment has no less room than those had.</summary>
    private bool IsRefill
    {
        get
        {
            var hasSameShape = files.Count == settings.CountShards()
                && files.All(file => (file.Slots is not null) == IsCluster);
            var hasSameRoom = files.All(file => file.MaxMemory > 0 && file.MaxMemory <= Request.MaxMemory);
            var wasFull = files.Any(file => file.UsedMemory * 100 >= Request.MaxMemory * FullPercent);
            return hasSameShape && hasSameRoom && wasFull;
        }
    }

    /// <summary>The refusal of a preview, which only knows the manifest and the declaration; null for none.</summary>
    public Diagnostic? CheckDeclared() => Refusal(DeclaredLoad());

    /// <summary>The keys that a preview expects to be evicted, as a noun phrase; null if all keys fit.</summary>
    public string? ExpectedLoss() => DeclaredLoad() is { Fits: false } load ? LossOf(load) : null;

    /// <summary>The refusal of a master before the first write; null if the master can get its keys.</summary>
    /// <param name="master">The master.</param>
    /// <param name="bytes">The memory that its keys take in the temporary server.</param>
    /// <param name="keys">The number of its keys.</param>
    public Diagnostic? Check(ServerReading master, long bytes, long keys)
    {
        var info = master.Info;
        var maxMemory = MaxMemoryOf(master);
        if (maxMemory == 0)
            return null;

        // The keys of an earlier attempt are among the keys to restore. Even an empty server holds some memory.
        // A partial restore only measures the keys that the master lacks, so all keys that it has take room.
        var isContinued = info.KeyCount > 0 && master.Restore != "" && !Request.Scope.IsPartial();
        var backlog = info.Number("repl_backlog_active") * info.Number("repl_backlog_size");
        var taken = info.Number("used_memory_startup") + backlog + (isContinued ? 0 : info.DataMemory);
        // The old servers had the same overhead, so an estimate could only refuse keys that are known to fit.
        if (master.Node is { } node && !IsRefill)
        {
            var slots = Math.Min(node.Slots.Count, files.Sum(SlotsOf));
            bytes += ClusterOverhead.Estimate(ServerVersion.Parse(ServerVersion.TextOf(info)), slots, keys);
        }

        return Refusal(new(master.Server.Shard, bytes, keys, maxMemory - taken, HeadroomOf(maxMemory)));
    }

    /// <summary>Why a restore has failed although it has copied all keys; null if it hasn't.</summary>
    /// <param name="masters">The masters afterwards.</param>
    /// <param name="evicted">The keys that they have evicted meanwhile.</param>
    public Diagnostic? CheckResult(IReadOnlyList<ServerReading> masters, long evicted)
    {
        var willEvict = masters.Any(master => IsOverfull(master) && Evicts(master));
        var mayEvict = IsRefill || Consent.AllowsLoss(BackupErrors.KeysDoNotFit);
        if (mayEvict || (evicted == 0 && !willEvict))
            return null;

        var why = evicted > 0
            ? $"the servers have evicted {Amounts.Count(evicted, "key")}"
            : "the keys exceed maxmemory, so the servers would evict some of them";
        var finding = BackupErrors.RestoreStopped.At(
            settings.Deployment, $"The restore has stopped: {why}. The keys that were written so far stay.",
            remedy: "Give the servers more memory. Running up again continues.");
        return Consent.Refusal(new(RiskKind.Loss, finding) { Loss = "the keys that don't fit" });
    }

    /// <summary>The clauses of a restore's summary about full servers.</summary>
    /// <inheritdoc cref="CheckResult" path="/param"/>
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

    private static bool Evicts(ServerReading master) => FullMemory.CanEvict(master.Info);

    /// <summary>The memory that the keys of a file would take outside of a Redis Cluster.</summary>
    private static long BytesOf(BackupFile file)
    {
        if (file.Slots is null)
            return file.DataMemory;
        return file.DataMemory - ClusterOverhead.Estimate(file.WriterVersion(), SlotsOf(file), file.Keys);
    }

    private bool IsOverfull(ServerReading master) =>
        MaxMemoryOf(master) is > 0 and var maxMemory && FullMemory.UsedBy(master.Info) > maxMemory;

    /// <summary>The maxmemory that a master has after the restore.</summary>
    private long MaxMemoryOf(ServerReading master)
    {
        var current = master.Info.Number("maxmemory");
        return current == RestoreHeadroom.Raise(Request.MaxMemory) ? Request.MaxMemory : current;
    }

    private long HeadroomOf(long maxMemory) => IsRefill ? RestoreHeadroom.Raise(maxMemory) - maxMemory : 0;

    /// <summary>All shards together. Null if only the Job can measure the keys, or if there is no limit.</summary>
    private Load? DeclaredLoad()
    {
        if (Request.MaxMemory == 0 || Request.Scope.IsPartial())
            return null;

        var bytes = files.Sum(BytesOf);
        if (IsCluster && !IsRefill && ServerVersion.OfImage(settings.Image) is { } server)
            bytes += ClusterOverhead.Estimate(server, SlotRange.SlotCount, Keys);
        var shards = settings.CountShards();
        var room = (Request.MaxMemory - Request.Backlog) * shards;
        return new(settings.Deployment, bytes, Keys, room, HeadroomOf(Request.MaxMemory) * shards);
    }

    private Diagnostic? Refusal(Load? load)
    {
        if (load is null || load.Fits)
            return null;

        var finding = BackupErrors.KeysDoNotFit.At(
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
