using System.Buffers.Binary;

namespace RedisInfra.Redis.Files;

/// <summary>
/// The format of DUMP that a server reads: a type, the value, a version and a checksum. Redis and Valkey agree on the
/// types of version 11. Later ones have the same numbers, but mean different things.
/// </summary>
/// <param name="Version">Redis 7.0 has 10, 7.2 has 11, 7.4 has 12; Valkey 9 has 80.</param>
public readonly record struct DumpFormat(int Version)
{
    private const int FooterBytes = 10, LastCommon = 11, FirstOfValkey = 80;

    /// <summary>The format of a reply to DUMP or FUNCTION DUMP.</summary>
    public static DumpFormat Parse(ReadOnlySpan<byte> payload) =>
        new(BinaryPrimitives.ReadUInt16LittleEndian(payload[^FooterBytes..]));

    /// <summary>Whether it may be a stream. Types 22 to 25 are hashes; all later ones count.</summary>
    public static bool MayBeStream(ReadOnlySpan<byte> payload) => payload[0] is 15 or 19 or 21 or > 25;

    /// <summary>The same value in this format; null if this format doesn't have its type.</summary>
    public ReadOnlyMemory<byte>? Convert(ReadOnlyMemory<byte> payload)
    {
        var from = Parse(payload.Span).Version;
        if (from <= Version && (from <= LastCommon || (from >= FirstOfValkey) == (Version >= FirstOfValkey)))
            return payload;
        if (payload.Span[0] > (Version >= LastCommon ? 21 : 19))
            return null;
        var copy = payload.ToArray();
        BinaryPrimitives.WriteUInt16LittleEndian(copy.AsSpan(^FooterBytes), (ushort)Math.Min(Version, LastCommon));
        BinaryPrimitives.WriteUInt64LittleEndian(copy.AsSpan(^8), SnapshotFormat.Checksum(copy.AsSpan(..^8)));
        return copy;
    }
}
