namespace RedisInfra.Contract.Rollout;

/// <summary>
/// The number of a server's keys at one replication offset, both from the same INFO. A replica gets every change as a
/// command, also expiry and eviction, so all servers with one replication id have the same keys at the same offset.
/// </summary>
/// <param name="HasOneDatabase">Whether all keys are known to be in the same database.</param>
public sealed record KeyCountSample(string ReplicationId, long Offset, long Keys, bool HasOneDatabase)
{
    /// <summary>The size of FLUSHDB, the shortest command that changes keys. A PING has 14 bytes.</summary>
    private const int MinWriteBytes = 17;

    /// <summary>The size of the shortest argument, with which a command can name one more key.</summary>
    private const int MinBytesPerKey = 6;

    /// <summary>
    /// Whether the commands between the two offsets can't explain the different numbers of keys. False if in doubt,
    /// because two servers are never asked at the same moment.
    /// </summary>
    public bool Contradicts(KeyCountSample other)
    {
        if (ReplicationId.Length == 0 || ReplicationId != other.ReplicationId)
            return false;
        return Offset <= other.Offset ? !CanBecome(other) : !other.CanBecome(this);
    }

    /// <summary>
    /// Whether this server provably has fewer keys than the other. A replica that was written to keeps its replication
    /// id and its offset.
    /// </summary>
    public bool LacksKeysOf(KeyCountSample other) => Keys < other.Keys && Contradicts(other);

    private bool CanBecome(KeyCountSample later)
    {
        var bytes = later.Offset - Offset;
        if (bytes < MinWriteBytes)
            return later.Keys == Keys;

        var maxNamedKeys = bytes / MinBytesPerKey;
        if (later.Keys >= Keys)
            return later.Keys - Keys <= maxNamedKeys;

        // A flush removes any number of keys, but it leaves only other databases, and what was written after it.
        var mayBeFlushed = !HasOneDatabase || later.Keys <= maxNamedKeys;
        return mayBeFlushed || Keys - later.Keys <= maxNamedKeys;
    }
}
