using RedisInfra.Redis.Files;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>What an attempt of a restore has observed at one master.</summary>
/// <param name="Before">The master when the attempt began.</param>
/// <param name="After">The master after the last key.</param>
/// <param name="Counts">Its counts for each file.</param>
public sealed record FilledMaster(ServerReading Before, ServerReading After, IReadOnlyList<KeyCounts> Counts)
{
    /// <summary>As <see cref="RestoreRoom.WasAsFull"/>.</summary>
    public bool WasAsFull { get; init; }

    /// <summary>Whether a copy of its <see cref="RestoreProgress"/> has disappeared.</summary>
    public bool HasLostRecord { get; init; }

    /// <summary>Whether a client has flushed or swapped any of its databases, also outside of the scope.</summary>
    public bool HasFlushed { get; init; }

    public long Evicted => After.Info.Number("evicted_keys") - Before.Info.Number("evicted_keys");

    /// <summary>Whether a filled database was emptied. A server may also evict the record.</summary>
    public bool WasEmptied => HasLostRecord && (HasFlushed || Evicted == 0);

    /// <summary>The keys that it lacks. Keys and hashes with fields that expire can't be counted.</summary>
    public long Missing =>
        Math.Max(0, Counts.Sum(count => count.Persistent) - After.Info.PersistentKeyCount - Evicted);
}
