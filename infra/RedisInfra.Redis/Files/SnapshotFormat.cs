using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;

namespace RedisInfra.Redis.Files;

/// <summary>Checks a snapshot (RDB) of any version by its first and last bytes.</summary>
public static class SnapshotFormat
{
    private const int ChecksumBytes = 8;
    private const int SignatureBytes = 9;
    private const int StreamMarkBytes = 40;
    private const byte End = 0xFF;
    private const ulong Polynomial = 0x95AC9329AC4BC9B5;

    /// <summary>CRC-64/Jones, reflected: for each byte, followed by 0 to 7 zeros.</summary>
    private static readonly ulong[] s_table = BuildTable();

    private static readonly SearchValues<byte> s_hexDigits = SearchValues.Create("0123456789abcdef"u8);

    /// <summary>Whether the file begins like a snapshot of Redis or Valkey.</summary>
    public static bool IsSnapshot(Stream file)
    {
        Span<byte> head = stackalloc byte[6];
        file.Position = 0;
        file.ReadAtLeast(head, head.Length, throwOnEndOfStream: false);
        file.Position = 0;
        return head.StartsWith("REDIS"u8) || head.StartsWith("VALKEY"u8);
    }

    /// <summary>Whether the file is whole and has the right checksum, or was written without one.</summary>
    public static bool IsIntact(Stream file)
    {
        if (file.Length <= SignatureBytes || !IsSnapshot(file))
            return false;

        var length = file.Length - (HasStreamMark(file) ? StreamMarkBytes : 0);
        if (IsFromBeforeChecksums(file))
        {
            file.Position = length - 1;
            return file.ReadByte() == End;
        }

        file.Position = 0;
        var buffer = new byte[16 * 1024];
        var crc = 0UL;
        var last = (byte)0;
        for (var left = length - ChecksumBytes; left > 0; left -= buffer.Length)
        {
            var part = buffer.AsSpan(0, (int)Math.Min(left, buffer.Length));
            file.ReadExactly(part);
            crc = Checksum(part, crc);
            last = part[^1];
        }

        file.ReadExactly(buffer, 0, ChecksumBytes);
        var written = BinaryPrimitives.ReadUInt64LittleEndian(buffer);
        return last == End && (written == crc || written == 0);
    }

    /// <summary>What sha256sum prints for the file.</summary>
    public static string Sha256(Stream file)
    {
        file.Position = 0;
        return Convert.ToHexStringLower(SHA256.HashData(file));
    }

    /// <summary>The checksum of these bytes, after others whose checksum is <paramref name="crc"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static ulong Checksum(ReadOnlySpan<byte> bytes, ulong crc = 0)
    {
        var table = s_table;
        for (; bytes.Length >= 8; bytes = bytes[8..])
        {
            var word = crc ^ BinaryPrimitives.ReadUInt64LittleEndian(bytes);
            crc = table[0x700 + (byte)word] ^ table[0x600 + (byte)(word >> 8)] ^ table[0x500 + (byte)(word >> 16)]
                ^ table[0x400 + (byte)(word >> 24)] ^ table[0x300 + (byte)(word >> 32)]
                ^ table[0x200 + (byte)(word >> 40)] ^ table[0x100 + (byte)(word >> 48)] ^ table[(byte)(word >> 56)];
        }

        foreach (var value in bytes)
            crc = table[(byte)crc ^ value] ^ (crc >> 8);
        return crc;
    }

    /// <summary>Formats 1 to 4, which Redis wrote before version 2.6, end without a checksum.</summary>
    private static bool IsFromBeforeChecksums(Stream file)
    {
        Span<byte> signature = stackalloc byte[SignatureBytes];
        file.Position = 0;
        file.ReadExactly(signature);
        return signature.StartsWith("REDIS000"u8) && signature[^1] is >= (byte)'1' and <= (byte)'4';
    }

    /// <summary>
    /// A server that streams a snapshot ends it with 40 hex digits, which <c>redis-cli --rdb -</c> can't remove from a
    /// pipe. Servers ignore them. No snapshot ends like that by chance: its last bytes include <see cref="End"/>.
    /// </summary>
    private static bool HasStreamMark(Stream file)
    {
        if (file.Length <= SignatureBytes + StreamMarkBytes)
            return false;

        Span<byte> tail = stackalloc byte[StreamMarkBytes];
        file.Position = file.Length - StreamMarkBytes;
        file.ReadExactly(tail);
        return !tail.ContainsAnyExcept(s_hexDigits);
    }

    private static ulong[] BuildTable()
    {
        var table = new ulong[8 * 256];
        for (var value = 0; value < 256; value++)
        {
            var crc = (ulong)value;
            for (var bit = 0; bit < 8; bit++)
                crc = (crc >> 1) ^ ((crc & 1) * Polynomial);
            table[value] = crc;
        }

        // Each further row continues the row before it with a zero byte.
        for (var entry = 256; entry < table.Length; entry++)
        {
            var previous = table[entry - 256];
            table[entry] = table[(byte)previous] ^ (previous >> 8);
        }

        return table;
    }
}
