using System.Buffers.Binary;

namespace RedisInfra.Redis.Files;

/// <summary>
/// The place and the size of a value in a snapshot (RDB). RESTORE takes the same bytes, with the encoding before them,
/// and a version and a checksum after them.
/// </summary>
/// <param name="Type">What TYPE replies for its key.</param>
/// <param name="Encoding">The number of its encoding, which rdb.h calls its type.</param>
/// <param name="Version">The version of the snapshot.</param>
/// <param name="Source">The stream that has the bytes. Only one value may be read from it at a time.</param>
/// <param name="Offset">The position of the first byte in that stream.</param>
/// <param name="Bytes">The number of bytes in that stream.</param>
internal readonly record struct SnapshotValue(
    string Type, byte Encoding, int Version, Stream Source, long Offset, long Bytes)
{
    private const int PieceBytes = 64 * 1024;

    /// <summary>An estimate of the bytes that the value takes in a server.</summary>
    public long Memory { get; init; }

    /// <summary>The bytes of the longest string in the value, without compression; 0 if that isn't known.</summary>
    public long LongestString { get; init; }

    /// <summary>The size of the argument of RESTORE.</summary>
    public long PayloadBytes => 1 + Bytes + DumpFormat.FooterBytes;

    /// <summary>The value in a reply to DUMP.</summary>
    public static SnapshotValue FromDump(string type, ReadOnlyMemory<byte> dump) => new(
        type, dump.Span[0], DumpFormat.Parse(dump.Span).Version, new MemoryStream(dump.ToArray()), Offset: 1,
        Bytes: dump.Length - 1 - DumpFormat.FooterBytes);

    /// <summary>A value that stays in a server. No format knows its encoding, so it is always rebuilt.</summary>
    public static SnapshotValue WithoutBytes(string type) =>
        new(type, byte.MaxValue, int.MaxValue, Stream.Null, Offset: 0, Bytes: 0);

    /// <summary>Reads the argument of RESTORE into a buffer of <see cref="PayloadBytes"/>.</summary>
    public void ReadPayload(Span<byte> payload, int version)
    {
        var body = payload[..^DumpFormat.FooterBytes];
        body[0] = Encoding;
        Source.Position = Offset;
        Source.ReadExactly(body[1..]);
        WriteFooter(payload[body.Length..], version, SnapshotFormat.Checksum(body));
    }

    /// <summary>Writes the argument of RESTORE piece by piece.</summary>
    public async Task WritePayloadAsync(Stream target, int version, CancellationToken cancellationToken)
    {
        var buffer = new byte[PieceBytes];
        buffer[0] = Encoding;
        var checksum = SnapshotFormat.Checksum(buffer.AsSpan(0, 1));
        await target.WriteAsync(buffer.AsMemory(0, 1), cancellationToken);

        Source.Position = Offset;
        for (var left = Bytes; left > 0; left -= PieceBytes)
        {
            var piece = buffer.AsMemory(0, (int)Math.Min(left, PieceBytes));
            await Source.ReadExactlyAsync(piece, cancellationToken);
            checksum = SnapshotFormat.Checksum(piece.Span, checksum);
            await target.WriteAsync(piece, cancellationToken);
        }

        WriteFooter(buffer, version, checksum);
        await target.WriteAsync(buffer.AsMemory(0, DumpFormat.FooterBytes), cancellationToken);
    }

    private static void WriteFooter(Span<byte> footer, int version, ulong checksumSoFar)
    {
        BinaryPrimitives.WriteUInt16LittleEndian(footer, (ushort)version);
        var checksum = SnapshotFormat.Checksum(footer[..sizeof(ushort)], checksumSoFar);
        BinaryPrimitives.WriteUInt64LittleEndian(footer[sizeof(ushort)..], checksum);
    }
}
