using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Observation;

/// <summary>A master's memory.</summary>
/// <param name="UsedBytes">used_memory with a full replication backlog, in bytes.</param>
/// <param name="MaxBytes">maxmemory, in bytes; 0 for no limit.</param>
/// <param name="Policy">maxmemory-policy: noeviction, allkeys-lru, …</param>
public sealed record MemoryUse(long UsedBytes, long MaxBytes, string Policy)
{
    /// <summary>The percentage of maxmemory up to which a move may fill a server.</summary>
    private const int LimitPercent = 95;

    /// <summary>The <see cref="Room"/> of a server without maxmemory. It leaves space for sums.</summary>
    public const long UnlimitedRoom = long.MaxValue / 2;

    private const int Percent = 100;

    /// <summary>Whether the server evicts keys when it reaches maxmemory.</summary>
    public bool Evicts => Policy is not ("noeviction" or "");

    /// <summary>The refusal to move keys to this server; null if they fit.</summary>
    /// <param name="where">The deployment, for messages.</param>
    /// <param name="server">The name of the server.</param>
    /// <param name="incomingBytes">The memory that the keys need.</param>
    public Diagnostic? RefusalToReceive(string where, string server, long incomingBytes)
    {
        if (HasRoomFor(incomingBytes))
            return null;

        var consequence = Evicts
            ? $"its policy {Policy} would evict keys silently"
            : "with noeviction the move would fail half way";
        return ServerErrors.NotEnoughMemory.At(
            where,
            $"{server} uses {Amounts.Bytes(UsedBytes)} of {Amounts.Bytes(MaxBytes)} (maxmemory) "
                + $"and would get {Amounts.Bytes(incomingBytes)}.",
            cause: $"That is more than {LimitPercent} %, and {consequence}.",
            remedy: "Give the servers more memory, or add shards.");
    }

    /// <summary>The bytes that are free below the limit; negative if the server uses more.</summary>
    public long Room() =>
        MaxBytes <= 0 ? UnlimitedRoom : (MaxBytes / Percent * LimitPercent) - UsedBytes;

    /// <summary>Whether the server stays below the limit with so many more bytes.</summary>
    public bool HasRoomFor(long bytes) =>
        MaxBytes <= 0 || (Int128)(UsedBytes + bytes) * Percent < (Int128)MaxBytes * LimitPercent;
}
