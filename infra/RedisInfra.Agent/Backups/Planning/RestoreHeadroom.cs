using RedisInfra.Contract.Servers;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>
/// The memory by which a server's agent raises maxmemory while a restore fills the server. The keys of a full server
/// never take exactly the same memory again: hash tables have other sizes, a replication backlog may be new, and a
/// server is a little above maxmemory after its last write. A server that loads its own files ignores maxmemory, too.
/// </summary>
public static class RestoreHeadroom
{
    /// <summary>For what a server keeps of scripts, clients and statistics.</summary>
    private const long Reserve = 2 << 20;

    /// <summary>The maxmemory of a server during a restore, in bytes; 0 for no limit.</summary>
    public static long Raise(long maxMemory) =>
        maxMemory == 0 ? 0 : maxMemory + (maxMemory / 10) + ServerLimits.DefaultBacklog(maxMemory) + Reserve;
}
