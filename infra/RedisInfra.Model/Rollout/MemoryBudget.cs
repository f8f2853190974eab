namespace RedisInfra.Model.Rollout;

/// <summary>
/// Divides the memory limit of a Redis server, so that nothing gets it killed. All amounts are bytes. The measurements
/// are in docs/explanation/memory.md.
/// </summary>
/// <param name="Data">maxmemory. It includes the backlog.</param>
/// <param name="Clients">maxmemory-clients: the buffers of all clients together.</param>
/// <param name="Replication">The writes that a replica hasn't read yet.</param>
public sealed record MemoryBudget(long Data, long Clients, long Replication)
{
    /// <summary>
    /// The memory that is reserved for the process, the pod's scripts, and writes that wait for the AOF.
    /// </summary>
    public const long Reserve = 32 << 20;

    /// <summary>The default of proto-max-bulk-len.</summary>
    private const long MaxString = 512 << 20;

    /// <summary>The most that <see cref="BehindTwemproxy"/> adds to the buffers of clients.</summary>
    private const long LargestExtraForProxies = 64 << 20;

    /// <summary>
    /// The peak memory that data can take, in percent of its size. Each page that changes during a fork is copied. Even
    /// without a fork, the allocator can keep as much memory when values of one size replace values of another size.
    /// </summary>
    private const int PeakPercent = 210;

    /// <summary>The largest key that a server with a maxmemory of up to 432 MiB may move.</summary>
    private const long LargestKeyOfSmallServers = 36 << 20;

    /// <summary>The highest share at which <c>redisinfra bench serving</c> slows nobody at its usual rate.</summary>
    private const int GuardedPercent = 45;

    /// <summary>A smaller server fills its room faster than the guard can react.</summary>
    private const long SmallestGuardedLimit = 384 << 20;

    /// <summary>proto-max-bulk-len. SETBIT and SETRANGE make a string of this size from a few bytes.</summary>
    public long LargestString { get; private init; }

    /// <param name="limit">The memory limit of the container.</param>
    /// <param name="percent">
    /// The percentage of the limit that is used for data; null unless the user has set it.
    /// </param>
    /// <param name="reliesOnGuard">Whether the default share may leave less room than the worst case needs.</param>
    public static MemoryBudget Create(long limit, int? percent = null, bool reliesOnGuard = true)
    {
        var usualData = PercentOf(limit, GuardedPercent);
        var defaultData = reliesOnGuard && IsLargeEnoughForGuard(limit) ? usualData : SafeData(limit);
        var data = percent is { } share ? PercentOf(limit, share) : defaultData;

        // A key that moves passes through the buffer of a client.
        var clients = Math.Max(Buffers(limit), LargestKey(data) * 5 / 4);
        return new(data, clients, Replication: Buffers(limit))
        {
            LargestString = Math.Min(Math.Min(data, usualData), MaxString),
        };
    }

    /// <summary>The largest maxmemory that leaves room for the worst case, and so needs no memory guard.</summary>
    public static long SafeData(long limit) =>
        (long)((Int128)(limit - Reserve - (2 * Buffers(limit))) * 100 / PeakPercent);

    /// <summary>Whether the default share of a server with this limit may rely on the guard.</summary>
    public static bool IsLargeEnoughForGuard(long limit) => limit >= SmallestGuardedLimit;

    /// <summary>
    /// The budget for a shard of twemproxy. One connection carries the replies for all clients of a proxy, and closing
    /// it fails all their requests. So clients also get the share of replicas. A shard without replicas doesn't use
    /// that share, and a shard with replicas takes it from the margins for fragmentation and for the process. Those
    /// margins don't grow as fast as the limit, so the addition has a maximum.
    /// </summary>
    public MemoryBudget BehindTwemproxy()
    {
        var extra = Math.Min(Replication, LargestExtraForProxies);
        return this with { Clients = Math.Max(Clients, Replication + extra) };
    }

    /// <summary>
    /// The disk space that this much data can take. A server with persistence has an RDB file and an AOF, writes their
    /// replacements beside them, and lets the AOF grow to 64 MiB. Even without persistence, a replica stores the RDB
    /// file of its first synchronization.
    /// </summary>
    public static long Files(long data, bool persists) => persists ? (64 << 20) + (4 * data) : data;

    /// <summary>
    /// The largest key that MIGRATE may move. The source needs room for two more copies of it, and the destination for
    /// three. That is a fifth of a small maxmemory, and a twelfth of a large maxmemory, which leaves less room.
    /// </summary>
    /// <param name="maxMemory">The servers' maxmemory; 0 for no limit.</param>
    public static long LargestKey(long maxMemory) => maxMemory > 0
        ? Math.Clamp(LargestKeyOfSmallServers, maxMemory / 12, maxMemory / 5)
        : long.MaxValue;

    private static long Buffers(long limit) => limit / 10;

    private static long PercentOf(long bytes, int percent) => (long)((Int128)bytes * percent / 100);
}
