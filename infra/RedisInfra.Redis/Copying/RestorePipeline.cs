using System.Buffers;
using System.Buffers.Text;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Redis.Copying;

/// <summary>
/// Encodes many RESTORE commands into one buffer. A restore sends millions of them, so a command allocates nothing.
/// </summary>
internal sealed class RestorePipeline
{
    /// <summary>Enough for the digits and the sign of any number.</summary>
    private const int MaxNumberBytes = 20;

    private readonly ArrayBufferWriter<byte> _buffer = new();
    private int _commands;

    public int Bytes => _buffer.WrittenCount;

    /// <summary>Adds a RESTORE with an absolute expiry time. It reads the value from its file.</summary>
    public void Add(SnapshotKey key, int version)
    {
        Span<byte> expiry = stackalloc byte[MaxNumberBytes];
        Utf8Formatter.TryFormat(key.RestoreExpiry, expiry, out var digits);
        _buffer.Write("*5\r\n$7\r\nRESTORE\r\n"u8);
        key.Name.Span.CopyTo(AddWord(key.Name.Length));
        expiry[..digits].CopyTo(AddWord(digits));
        key.Value.ReadPayload(AddWord((int)key.Value.PayloadBytes), version);
        _buffer.Write("$6\r\nABSTTL\r\n"u8);
        _commands++;
    }

    /// <summary>Returns all commands that were added, and empties the buffer.</summary>
    public RespCommand Take()
    {
        var commands = RespCommand.FromPipeline(_buffer.WrittenSpan.ToArray(), _commands);
        _buffer.ResetWrittenCount();
        _commands = 0;
        return commands;
    }

    /// <returns>The place for the word's bytes. It must be filled before anything else is added.</returns>
    private Span<byte> AddWord(int bytes)
    {
        var room = _buffer.GetSpan(bytes + (2 * MaxNumberBytes));
        room[0] = (byte)'$';
        Utf8Formatter.TryFormat(bytes, room[1..], out var digits);
        "\r\n"u8.CopyTo(room[(1 + digits)..]);
        var start = 1 + digits + 2;
        "\r\n"u8.CopyTo(room[(start + bytes)..]);
        _buffer.Advance(start + bytes + 2);
        return room.Slice(start, bytes);
    }
}
