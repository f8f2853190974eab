using System.Buffers.Binary;
using System.Text;

namespace RedisInfra.Admin.Zookeeper;

/// <summary>Reads a packet of ZooKeeper's protocol.</summary>
internal sealed class JuteReader(ReadOnlyMemory<byte> packet)
{
    private const int LengthBytes = 4;

    /// <summary>ZooKeeper's limit for the data of a packet (jute.maxbuffer), plus space for the rest.</summary>
    private const int MaxBytes = 2 * 1024 * 1024;

    private ReadOnlyMemory<byte> _rest = packet;

    /// <exception cref="IOException">The connection was closed, or the data isn't a packet.</exception>
    public static async Task<JuteReader> ReceiveAsync(Stream stream, CancellationToken cancellationToken)
    {
        var length = new byte[LengthBytes];
        await stream.ReadExactlyAsync(length, cancellationToken);
        var count = BinaryPrimitives.ReadInt32BigEndian(length);
        if (count is < 0 or > MaxBytes)
            throw new InvalidDataException($"a ZooKeeper packet can't have {count} bytes");
        var packet = new byte[count];
        await stream.ReadExactlyAsync(packet, cancellationToken);
        return new JuteReader(packet);
    }

    public int Int() => BinaryPrimitives.ReadInt32BigEndian(Take(sizeof(int)).Span);

    public long Long() => BinaryPrimitives.ReadInt64BigEndian(Take(sizeof(long)).Span);

    public byte[] Bytes()
    {
        // Null has the length -1.
        var length = Int();
        return length > 0 ? Take(length).ToArray() : [];
    }

    public string Text() => Encoding.UTF8.GetString(Bytes());

    private ReadOnlyMemory<byte> Take(int count)
    {
        if (count > _rest.Length)
            throw new InvalidDataException("a ZooKeeper packet is incomplete");
        var part = _rest[..count];
        _rest = _rest[count..];
        return part;
    }
}
