namespace RedisInfra.Model.Cost;

/// <summary>
/// What some pods and volumes cost and hold together. An amount is null if it depends on an input that isn't known
/// yet, and then every sum with it is null, too.
/// </summary>
public sealed record Totals
{
    public static Totals Zero { get; } = new() { DataBytes = 0, Millicores = 0, MemoryBytes = 0, PvcBytes = 0 };

    public int Pods { get; init; }

    /// <summary>The number of Redis masters.</summary>
    public int Shards { get; init; }

    /// <summary>The room for data: the maxmemory of all masters. Replicas only hold copies.</summary>
    public long? DataBytes { get; init; }

    /// <summary>The CPU that the scheduler reserves for the pods.</summary>
    public long? Millicores { get; init; }

    /// <summary>The memory that the scheduler reserves for the pods.</summary>
    public long? MemoryBytes { get; init; }

    /// <summary>The number of PVCs from storage classes.</summary>
    public int Pvcs { get; init; }

    /// <summary>The size of these PVCs.</summary>
    public long? PvcBytes { get; init; }

    /// <summary>The number of PVCs on NFS exports. They have no size here, because NFS doesn't enforce it.</summary>
    public int NfsVolumes { get; init; }

    /// <param name="requests">What each pod requests.</param>
    public static Totals OfPods(int count, Room? requests) => Zero with
    {
        Pods = count,
        Millicores = count * requests?.Millicores,
        MemoryBytes = count * requests?.MemoryBytes,
    };

    /// <param name="maxMemory">The maxmemory of each master in bytes.</param>
    public static Totals OfShards(int count, long? maxMemory) =>
        Zero with { Shards = count, DataBytes = count * maxMemory };

    /// <param name="bytes">The size of each PVC.</param>
    public static Totals OfPvcs(int count, long? bytes) => Zero with { Pvcs = count, PvcBytes = count * bytes };

    public static Totals Sum(IEnumerable<Totals> parts) => parts.Aggregate(Zero, (sum, part) => sum.Plus(part));

    public Totals Plus(Totals other) => new()
    {
        Pods = Pods + other.Pods,
        Shards = Shards + other.Shards,
        DataBytes = DataBytes + other.DataBytes,
        Millicores = Millicores + other.Millicores,
        MemoryBytes = MemoryBytes + other.MemoryBytes,
        Pvcs = Pvcs + other.Pvcs,
        PvcBytes = PvcBytes + other.PvcBytes,
        NfsVolumes = NfsVolumes + other.NfsVolumes,
    };

    /// <summary>"6 pods, 3 shards, 1.0 GiB for data, 1.56 CPU, 3.4 GiB of memory, 6 PVCs, 6.0 GiB in PVCs".</summary>
    public override string ToString() => new TotalsChange(Before: null, this).ToString();
}
