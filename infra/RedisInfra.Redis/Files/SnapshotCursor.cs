using System.Buffers.Binary;
using System.Globalization;
using System.Text;

namespace RedisInfra.Redis.Files;

/// <summary>
/// Reads the numbers and strings of which a snapshot (RDB) consists, from its start. A damaged file causes a <see
/// cref="FormatException"/> or an <see cref="EndOfStreamException"/>, and never a large allocation.
/// </summary>
internal sealed class SnapshotCursor(Stream file)
{
    // The first bytes of strings that aren't stored as a length and their bytes.
    private const byte Int8 = 0xC0;
    private const byte Int16 = 0xC1;
    private const byte Int32 = 0xC2;
    private const byte Compressed = 0xC3;

    private readonly byte[] _buffer = new byte[64 * 1024];
    private readonly long _fileBytes = file.Length;
    private long _bufferOffset;
    private int _next;
    private int _end;

    public long Position => _bufferOffset + _next;

    public byte ReadByte()
    {
        if (_next == _end)
            Fill();
        return _buffer[_next++];
    }

    public byte[] ReadBytes(int count)
    {
        var bytes = new byte[count];
        for (var done = 0; done < count;)
        {
            if (_next == _end)
                Fill();
            var part = Math.Min(count - done, _end - _next);
            _buffer.AsSpan(_next, part).CopyTo(bytes.AsSpan(done));
            _next += part;
            done += part;
        }

        return bytes;
    }

    public void Skip(long count)
    {
        if (count < 0 || count > _fileBytes - Position)
            throw new EndOfStreamException();
        if (count <= _end - _next)
        {
            _next += (int)count;
            return;
        }

        _bufferOffset = Position + count;
        _next = _end = 0;
    }

    /// <summary>Reads a length, or any other unsigned number.</summary>
    public long ReadLength() => ReadLength(ReadByte());

    /// <param name="maxBytes">A longer string is skipped.</param>
    /// <param name="skipsCompressed">Whether a compressed string is skipped, too.</param>
    /// <returns>The string; null if it was skipped.</returns>
    public byte[]? ReadString(int maxBytes, bool skipsCompressed = false)
    {
        var first = ReadByte();
        if (first is Int8 or Int16 or Int32)
            return Encoding.ASCII.GetBytes(ReadInteger(first).ToString(CultureInfo.InvariantCulture));

        var (stored, length) = ReadStringLengths(first);
        var isTooLong = Math.Max((ulong)stored, (ulong)length) > (ulong)maxBytes;
        if (isTooLong || (skipsCompressed && first == Compressed))
        {
            Skip(stored);
            return null;
        }

        var bytes = ReadBytes((int)stored);
        return first == Compressed ? Decompress(bytes, (int)length) : bytes;
    }

    /// <returns>The string's length without compression.</returns>
    public long SkipString()
    {
        var first = ReadByte();
        if (first is Int8 or Int16 or Int32)
        {
            ReadInteger(first);
            return sizeof(long);
        }

        var (stored, length) = ReadStringLengths(first);
        Skip(stored);
        return length;
    }

    /// <summary>Skips the values of a module. Each is preceded by its kind, and the kind 0 ends them.</summary>
    public void SkipModuleValues()
    {
        while (true)
        {
            switch (ReadLength())
            {
                case 0:
                    return;
                case 1 or 2: // A signed or an unsigned integer.
                    ReadLength();
                    break;
                case 3:
                    Skip(sizeof(float));
                    break;
                case 4:
                    Skip(sizeof(double));
                    break;
                case 5:
                    SkipString();
                    break;
                default:
                    throw new FormatException("a module has stored a value of an unknown kind");
            }
        }
    }

    /// <summary>LZF alternates between runs of literal bytes and references to earlier output.</summary>
    private static byte[] Decompress(byte[] input, int length)
    {
        var output = new byte[length];
        var read = 0;
        var written = 0;
        while (read < input.Length)
        {
            var control = Next();
            if (control < 32)
            {
                for (var left = control + 1; left > 0; left--)
                    Append(Next());
                continue;
            }

            var count = control >> 5 == 7 ? 9 + Next() : 2 + (control >> 5);
            var distance = ((control & 31) << 8) + Next() + 1;
            for (; count > 0; count--)
                Append(distance <= written ? output[written - distance] : throw Damaged());
        }

        return written == length ? output : throw Damaged();

        byte Next() => read < input.Length ? input[read++] : throw Damaged();

        void Append(byte value) => output[written < length ? written++ : throw Damaged()] = value;

        static FormatException Damaged() => new("a compressed string is damaged");
    }

    private int ReadInteger(byte first) => first switch
    {
        Int8 => (sbyte)ReadByte(),
        Int16 => BinaryPrimitives.ReadInt16LittleEndian(ReadBytes(sizeof(short))),
        _ => BinaryPrimitives.ReadInt32LittleEndian(ReadBytes(sizeof(int))),
    };

    private (long Stored, long Length) ReadStringLengths(byte first)
    {
        if (first == Compressed)
            return (ReadLength(), ReadLength());
        var length = ReadLength(first);
        return (length, length);
    }

    /// <summary>The first two bits of a length say whether it has 6 bits, 14 bits, or more.</summary>
    private long ReadLength(byte first) => first switch
    {
        < 0x40 => first,
        < 0x80 => ((first & 0x3F) << 8) | ReadByte(),
        0x80 => BinaryPrimitives.ReadUInt32BigEndian(ReadBytes(sizeof(uint))),
        0x81 => BinaryPrimitives.ReadInt64BigEndian(ReadBytes(sizeof(long))),
        _ => throw new FormatException("a length has an unknown encoding"),
    };

    private void Fill()
    {
        _bufferOffset = Position;
        _next = 0;
        file.Position = _bufferOffset;
        _end = file.Read(_buffer);
        if (_end == 0)
            throw new EndOfStreamException();
    }
}
