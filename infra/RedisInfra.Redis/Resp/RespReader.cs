using System.Buffers.Text;

namespace RedisInfra.Redis.Resp;

/// <summary>
/// Reads RESP2 values from a stream, and also the RESP3 types that push messages need. It reads each byte once, and
/// enforces the size limits. Not safe for concurrent use.
/// </summary>
internal sealed class RespReader(Stream stream, RespLimits limits, bool takesPushes = false)
{
    private const int BigBulkBytes = 1024 * 1024;
    private byte[] _buffer = new byte[16 * 1024];
    private int _start;
    private int _end;

    /// <summary>The next value, or null (no value) at a clean end of the stream.</summary>
    public async ValueTask<RespValue?> ReadAsync(CancellationToken cancellationToken)
    {
        if (_start == _end && !await FillAsync(cancellationToken))
            return null;
        return await ReadValueAsync(0, cancellationToken);
    }

    private async ValueTask<RespValue> ReadValueAsync(int depth, CancellationToken cancellationToken)
    {
        var length = await ReadLineAsync(cancellationToken);
        var start = _start;
        _start += length + 2;
        var type = _buffer[start];
        switch (type)
        {
            case (byte)'+':
                return RespValue.Create(RespKind.SimpleString, _buffer.AsSpan(start + 1, length - 1).ToArray());
            case (byte)'-':
                return RespValue.Create(RespKind.Error, _buffer.AsSpan(start + 1, length - 1).ToArray());
            case (byte)':':
                return RespValue.Create(ParseNumber(start + 1, length - 1));
            case (byte)'$':
                return await ReadBulkAsync(ParseNumber(start + 1, length - 1), cancellationToken);
            case (byte)'*':
                return await ReadArrayAsync(ParseNumber(start + 1, length - 1), depth, cancellationToken);
            case (byte)'_' when takesPushes:
                return RespValue.Null;
            case (byte)'>' when takesPushes:
                return RespValue.Push(
                    await ReadArrayAsync(ParseNumber(start + 1, length - 1), depth, cancellationToken));
            case (byte)'%' when takesPushes:
                // A map is read as an array of alternating names and values, as RESP2 would send it.
                return await ReadArrayAsync(2 * ParseNumber(start + 1, length - 1), depth, cancellationToken);
            default:
                throw ProtocolError($"a reply begins with the byte 0x{type:x2}");
        }
    }

    private async ValueTask<RespValue> ReadBulkAsync(long length, CancellationToken cancellationToken)
    {
        if (length == -1)
            return RespValue.Null;
        if (length < 0 || length > limits.MaxBulkBytes)
            throw ProtocolError($"a bulk string of {length} bytes");
        var wanted = (int)length;
        // The array of a large string grows as the bytes arrive: a length alone must not allocate 512 MB.
        var bytes = new byte[Math.Min(wanted, BigBulkBytes)];
        var done = 0;
        while (done < wanted)
        {
            if (done == bytes.Length)
                Array.Resize(ref bytes, (int)Math.Min(wanted, bytes.Length * 2L));
            done += await TakeAsync(bytes.AsMemory(done), cancellationToken);
        }
        while (_end - _start < 2)
            await RequireAsync(cancellationToken);
        if (_buffer[_start] != '\r' || _buffer[_start + 1] != '\n')
            throw ProtocolError("a bulk string without its end");
        _start += 2;
        return RespValue.Create(RespKind.Bulk, bytes);
    }

    private async ValueTask<RespValue> ReadArrayAsync(long count, int depth, CancellationToken cancellationToken)
    {
        if (count == -1)
            return RespValue.Null;
        if (count < 0 || count > limits.MaxItems)
            throw ProtocolError($"an array of {count} values");
        if (depth >= limits.MaxDepth)
            throw ProtocolError($"arrays nested deeper than {limits.MaxDepth}");
        var items = new List<RespValue>((int)Math.Min(count, 1024));
        while (items.Count < count)
            items.Add(await ReadValueAsync(depth + 1, cancellationToken));
        return RespValue.Create([.. items]);
    }

    /// <summary>Reads until the buffer starts with a whole line. Returns its length without the line end.</summary>
    private async ValueTask<int> ReadLineAsync(CancellationToken cancellationToken)
    {
        var scanned = 0;
        while (true)
        {
            var found = _buffer.AsSpan(_start + scanned, _end - _start - scanned).IndexOf((byte)'\n');
            if (found >= 0)
            {
                var length = scanned + found - 1;
                if (length < 1 || _buffer[_start + length] != '\r')
                    throw ProtocolError("a line without its end");
                return length;
            }
            scanned = _end - _start;
            if (scanned > limits.MaxLineBytes)
                throw ProtocolError($"a line longer than {limits.MaxLineBytes} bytes");
            await RequireAsync(cancellationToken);
        }
    }

    /// <summary>Bytes from the buffer, or when it is empty straight from the stream.</summary>
    private async ValueTask<int> TakeAsync(Memory<byte> target, CancellationToken cancellationToken)
    {
        var count = Math.Min(_end - _start, target.Length);
        if (count > 0)
        {
            _buffer.AsSpan(_start, count).CopyTo(target.Span);
            _start += count;
            return count;
        }
        var read = await stream.ReadAsync(target, cancellationToken);
        return read > 0 ? read : throw UnexpectedEnd();
    }

    private async ValueTask RequireAsync(CancellationToken cancellationToken)
    {
        if (!await FillAsync(cancellationToken))
            throw UnexpectedEnd();
    }

    private async ValueTask<bool> FillAsync(CancellationToken cancellationToken)
    {
        if (_start == _end)
            _start = _end = 0;
        if (_end == _buffer.Length)
        {
            if (_start == 0)
                Array.Resize(ref _buffer, _buffer.Length * 2);
            else
                _buffer.AsSpan(_start, _end - _start).CopyTo(_buffer);
            _end -= _start;
            _start = 0;
        }
        var read = await stream.ReadAsync(_buffer.AsMemory(_end), cancellationToken);
        _end += read;
        return read > 0;
    }

    private long ParseNumber(int start, int length)
    {
        var text = _buffer.AsSpan(start, length);
        return Utf8Parser.TryParse(text, out long number, out var used) && used == length
            ? number
            : throw ProtocolError("a number that is none");
    }

    private static RedisConnectionException ProtocolError(string what) =>
        new(ConnectionFailure.Protocol, $"the peer doesn't speak RESP2: {what}");

    private static RedisConnectionException UnexpectedEnd() =>
        new(ConnectionFailure.Closed, "the peer closed the connection in the middle of a reply");
}

/// <summary>
/// The size limits of a reply. A larger reply comes from a broken or hostile peer, and closes the connection.
/// </summary>
public sealed record RespLimits
{
    /// <summary>Bytes of one bulk string; Redis' own proto-max-bulk-len by default.</summary>
    public int MaxBulkBytes { get; init; } = 512 * 1024 * 1024;

    /// <summary>Bytes of a line: a simple string, an error, a number.</summary>
    public int MaxLineBytes { get; init; } = 64 * 1024;

    /// <summary>Values in one array.</summary>
    public int MaxItems { get; init; } = 4 * 1024 * 1024;

    /// <summary>Arrays within arrays.</summary>
    public int MaxDepth { get; init; } = 16;
}
