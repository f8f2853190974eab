using RedisInfra.Redis.Resp;

namespace RedisInfra.Redis.Copying;

/// <summary>A key that was read with DUMP, and is being copied through this process.</summary>
/// <param name="Payload">The reply to DUMP.</param>
/// <param name="Expiry">The reply to PTTL or PEXPIRETIME: milliseconds, or one of the constants.</param>
internal readonly record struct DumpedKey(ReadOnlyMemory<byte> Key, ReadOnlyMemory<byte> Payload, long Expiry)
{
    /// <summary>The reply to PTTL or PEXPIRETIME for a key that never expires.</summary>
    public const long NoExpiry = -1;

    /// <summary>The reply to PTTL or PEXPIRETIME for a key that doesn't exist.</summary>
    public const long Missing = -2;

    public bool IsGone => Payload.IsEmpty || Expiry == Missing;

    /// <param name="option">REPLACE after PTTL, or ABSTTL after PEXPIRETIME.</param>
    public RespCommand Restore(string option)
    {
        // For RESTORE, 0 means no expiry. So a key in its last millisecond gets 1.
        var ttl = Expiry == NoExpiry ? 0 : Math.Max(1, Expiry);
        return RespCommand.FromWords("RESTORE", Key, ttl, Payload, option);
    }
}
