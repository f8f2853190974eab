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

    /// <summary>
    /// The reserve of a server that is loading its files. It is smaller, because the server has no clients yet.
    /// </summary>
    public const long ReserveToLoad = 16 << 20;

    private const long LargestBacklog = 16 << 20;

    /// <summary>The most that <see cref="BehindTwemproxy"/> adds to the buffers of clients.</summary>
    private const long LargestExtraForProxies = 64 << 20;

    /// <summary>
    /// The peak memory that data can take, in percent of its size. Each page that changes during a fork is copied. Even
    /// without a fork, the allocator can keep as much memory when values of one size replace values of another size.
    /// </summary>
    private const int PeakPercent = 210;

    /// <param name="limit">The memory limit of the container.</param>
    /// <param name="percent">
    /// The percentage of the limit that is used for data; null unless the user has set it.
    /// </param>
    public static MemoryBudget Create(long limit, int? percent = null)
    {
        var buffers = limit / 10;
        var data = percent is { } share
            ? (long)((Int128)limit * share / 100)
            : (long)((Int128)(limit - Reserve - (2 * buffers)) * 100 / PeakPercent);
        // A key that moves passes through the buffer of a client.
        return new(data, Math.Max(buffers, data / 4), buffers);
    }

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

    /// <summary>repl-backlog-size for this maxmemory.</summary>
    public static long Backlog(long maxMemory) => Math.Min(LargestBacklog, maxMemory / 8);

    /// <summary>
    /// The disk space that this much data can take. A server with persistence has an RDB file and an AOF, writes their
    /// replacements beside them, and lets the AOF grow to 64 MiB. Even without persistence, a replica stores the RDB
    /// file of its first synchronization.
    /// </summary>
    public static long Files(long data, bool persists) => persists ? (64 << 20) + (4 * data) : data;

    /// <summary>The most data that a server with this limit can load.</summary>
    public static long Loadable(long limit) => (limit - ReserveToLoad) / 11 * 10;

    /// <summary>
    /// The largest key that MIGRATE may move. The source needs room for two more copies of it, and the destination for
    /// three.
    /// </summary>
    /// <param name="maxMemory">The servers' maxmemory; 0 for no limit.</param>
    public static long LargestKey(long maxMemory) => maxMemory > 0 ? maxMemory / 5 : long.MaxValue;
}
