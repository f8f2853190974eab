using System.Buffers.Binary;

namespace RedisInfra.Redis.Files;

/// <summary>
/// The format of DUMP that a server reads: a type, the value, a version and a checksum. Redis and Valkey agree on the
/// types of version 11. Types that were added later have the same numbers in both products, but mean different things.
/// </summary>
/// <param name="Version">Redis 7.0 has 10, 7.2 has 11, 7.4 has 12; Valkey 9 has 80.</param>
public readonly record struct DumpFormat(int Version)
{
    internal const int FooterBytes = 10;
    internal const int FirstOfValkey = 80;
    internal const int LastCommonType = 21;

    private const int LastCommon = 11;
    private const int LastTypeOfRedis70 = 19;

    /// <summary>The format of a reply to DUMP or FUNCTION DUMP.</summary>
    public static DumpFormat Parse(ReadOnlySpan<byte> payload) =>
        new(BinaryPrimitives.ReadUInt16LittleEndian(payload[^FooterBytes..]));

    /// <summary>Whether a dump may be a stream. Types 22 to 25 are hashes; any later type counts.</summary>
    public static bool MayBeStream(ReadOnlySpan<byte> payload) => payload[0] is 15 or 19 or 21 or > 25;

    /// <summary>The type of a dump that a module has written; null for other dumps.</summary>
    public static string? ModuleTypeIn(ReadOnlySpan<byte> payload) =>
        payload is [7, 0x81, ..] ? ModuleTypeOf(BinaryPrimitives.ReadInt64BigEndian(payload[2..])) : null;

    /// <summary>The id of a module's type has the name as 9 letters of 6 bits, before a version.</summary>
    internal static string ModuleTypeOf(long id)
    {
        const string Letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
        return string.Concat(Enumerable.Range(0, 9).Select(index => Letters[(int)(id >> (58 - (6 * index))) & 63]));
    }

    /// <summary>The same value in this format; null if this format doesn't have its type.</summary>
    public ReadOnlyMemory<byte>? Convert(ReadOnlyMemory<byte> payload)
    {
        var from = Parse(payload.Span).Version;
        if (VersionFor(from, payload.Span[0]) is not { } version)
            return null;
        if (version == from)
            return payload;

        var copy = payload.ToArray();
        BinaryPrimitives.WriteUInt16LittleEndian(copy.AsSpan(^FooterBytes), (ushort)version);
        BinaryPrimitives.WriteUInt64LittleEndian(copy.AsSpan(^8), SnapshotFormat.Checksum(copy.AsSpan(..^8)));
        return copy;
    }

    /// <summary>The version under which this format reads a value; null if this format doesn't have its type.</summary>
    internal int? VersionFor(int from, byte type)
    {
        var isSameProduct = (from >= FirstOfValkey) == (Version >= FirstOfValkey);
        var hasSameTypes = from <= LastCommon || isSameProduct;
        if (from <= Version && hasSameTypes)
            return from;

        // A value of a common type is written the same way in both formats, so only the footer changes.
        var lastKnownType = Version >= LastCommon ? LastCommonType : LastTypeOfRedis70;
        return type <= lastKnownType ? Math.Min(Version, LastCommon) : null;
    }
}
