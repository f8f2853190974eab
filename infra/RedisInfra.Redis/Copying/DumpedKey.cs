using RedisInfra.Redis.Resp;

namespace RedisInfra.Redis.Copying;

/// <summary>A key on its way through this process.</summary>
/// <param name="Key">Its name.</param>
/// <param name="Payload">The reply to DUMP.</param>
/// <param name="Expiry">The reply to PTTL or PEXPIRETIME: milliseconds, -1 for none, or -2 if it is gone.</param>
internal readonly record struct DumpedKey(ReadOnlyMemory<byte> Key, ReadOnlyMemory<byte> Payload, long Expiry)
{
    public bool IsGone => Payload.IsEmpty || Expiry == -2;

    /// <param name="option">REPLACE after PTTL, or ABSTTL after PEXPIRETIME.</param>
    public RespCommand Restore(string option) =>
        RespCommand.FromWords("RESTORE", Key, Expiry == -1 ? 0 : Math.Max(1, Expiry), Payload, option);
}
