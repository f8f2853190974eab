using System.Buffers.Binary;
using System.Runtime.CompilerServices;

namespace RedisInfra.Agent.Zookeeper.Planning;

/// <summary>
/// Reads snapshots and transaction logs as far as their checksums need it (ZooKeeper's classes FileSnap and
/// FileTxnLog). The memory that it uses doesn't depend on the files.
/// </summary>
internal static class FileFormats
{
    /// <summary>Both kinds of files begin with a magic number, a version and a database id.</summary>
    public const int HeaderBytes = 16;

    private const int BufferBytes = 16 * 1024;

    /// <summary>A snapshot ends with its checksum and the string "/".</summary>
    private const int SealBytes = 13;

    /// <summary>A transaction begins with its checksum and its length.</summary>
    private const int PrefixBytes = 12;

    /// <summary>In a transaction, the zxid follows the id of the session and the client's counter.</summary>
    private const int ZxidOffset = 12;

    private const int EndOfTransaction = 'B';

    /// <summary>The longest transaction that ZooKeeper reads with the default jute.maxbuffer.</summary>
    private const int MaxTransactionBytes = 2 << 20;

    private const uint AdlerModulus = 65_521;

    public static bool IsIntactSnapshot(Stream file)
    {
        if (file.Length < HeaderBytes + SealBytes)
            return false;
        var buffer = new byte[BufferBytes];
        var checksum = ReadChecksum(file, file.Length - SealBytes, buffer);
        file.ReadExactly(buffer, 0, SealBytes);
        return BinaryPrimitives.ReadInt64BigEndian(buffer) == checksum
            && buffer.AsSpan(0, SealBytes).EndsWith("\0\0\0\u0001/"u8);
    }

    /// <summary>
    /// The transactions of a log with their positions. The last entry has no zxid if ZooKeeper would fail there. A
    /// transaction that was only written in part ends the log, as it does for ZooKeeper: any crash can cause that.
    /// </summary>
    public static IEnumerable<(long Position, long? Zxid)> ReadLog(Stream file)
    {
        var buffer = new byte[BufferBytes];
        var fileLength = file.Length;
        var hasHeader = fileLength >= HeaderBytes;
        if (hasHeader)
            file.ReadExactly(buffer, 0, HeaderBytes);
        if (!hasHeader || !buffer.AsSpan().StartsWith("ZKLG"u8))
        {
            yield return (0, null);
            yield break;
        }

        for (long position = HeaderBytes; position + PrefixBytes <= fileLength; position = file.Position)
        {
            file.ReadExactly(buffer, 0, PrefixBytes);
            var written = BinaryPrimitives.ReadInt64BigEndian(buffer);
            var length = BinaryPrimitives.ReadInt32BigEndian(buffer.AsSpan(sizeof(long)));
            // ZooKeeper fills the rest of the file with zeros in advance.
            if (length == 0)
                yield break;

            var fits = length >= ZxidOffset + sizeof(long) && length < fileLength - file.Position;
            var (zxid, checksum) = fits ? ReadTransaction(file, length, buffer) : default;
            var isComplete = fits && file.ReadByte() == EndOfTransaction;
            if (isComplete && checksum == written)
            {
                yield return (position, zxid);
                continue;
            }

            if (isComplete || length is < 0 or > MaxTransactionBytes)
                yield return (position, null);
            yield break;
        }
    }

    private static (long Zxid, uint Checksum) ReadTransaction(Stream file, int length, byte[] buffer)
    {
        const int HeadBytes = ZxidOffset + sizeof(long);
        var checksum = ReadChecksum(file, HeadBytes, buffer);
        var zxid = BinaryPrimitives.ReadInt64BigEndian(buffer.AsSpan(ZxidOffset));
        return (zxid, ReadChecksum(file, length - HeadBytes, buffer, checksum));
    }

    /// <summary>The Adler-32 of the next bytes, after others whose checksum is <paramref name="checksum"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static uint ReadChecksum(Stream file, long length, byte[] buffer, uint checksum = 1)
    {
        ulong low = checksum & 0xFFFF;
        ulong high = checksum >> 16;
        for (var left = length; left > 0; left -= buffer.Length)
        {
            var part = buffer.AsSpan(0, (int)Math.Min(left, buffer.Length));
            file.ReadExactly(part);
            foreach (var value in part)
            {
                low += value;
                high += low;
            }

            low %= AdlerModulus;
            high %= AdlerModulus;
        }

        return (uint)((high << 16) | low);
    }
}
