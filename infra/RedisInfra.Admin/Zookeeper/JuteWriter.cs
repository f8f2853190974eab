using System.Buffers.Binary;
using System.Text;

namespace RedisInfra.Admin.Zookeeper;

/// <summary>
/// Writes ZooKeeper's format (Jute): big-endian numbers, and strings and bytes with their length first.
/// </summary>
internal sealed class JuteWriter
{
    private const int LengthBytes = 4;
    private readonly MemoryStream _stream = new();

    public JuteWriter()
    {
        // Leaves room for the length of the packet, which is only known at the end.
        _stream.SetLength(LengthBytes);
        _stream.Position = LengthBytes;
    }

    public JuteWriter Int(int value)
    {
        Span<byte> bytes = stackalloc byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(bytes, value);
        _stream.Write(bytes);
        return this;
    }

    public JuteWriter Long(long value)
    {
        Span<byte> bytes = stackalloc byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, value);
        _stream.Write(bytes);
        return this;
    }

    public JuteWriter Flag(bool value)
    {
        _stream.WriteByte(value ? (byte)1 : (byte)0);
        return this;
    }

    /// <summary>Writes bytes; null has the length -1.</summary>
    public JuteWriter Bytes(ReadOnlyMemory<byte>? value)
    {
        Int(value?.Length ?? -1);
        if (value is { } bytes)
            _stream.Write(bytes.Span);
        return this;
    }

    // Converting a null array would give an empty memory, and so an empty string.
    public JuteWriter Text(string? value) =>
        Bytes(value is null ? default(ReadOnlyMemory<byte>?) : Encoding.UTF8.GetBytes(value));

    /// <summary>The whole packet, its length first.</summary>
    public byte[] ToPacket()
    {
        var packet = _stream.ToArray();
        BinaryPrimitives.WriteInt32BigEndian(packet, packet.Length - LengthBytes);
        return packet;
    }
}
