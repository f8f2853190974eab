using System.Globalization;
using System.Net.Sockets;
using System.Text;
using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Backups;

/// <summary>Gets a snapshot from a server as a replica would, but none of the writes after it.</summary>
internal sealed class SnapshotStream(Stream stream, BackupServer server) : IAsyncDisposable
{
    private const int BufferBytes = 256 * 1024;
    private const int MaxLineLength = 1024;
    private const string EndMarkerPrefix = "$EOF:";

    private static readonly TimeSpan s_readTimeout = TimeSpan.FromMinutes(1);

    private readonly byte[] _buffer = new byte[BufferBytes];
    private byte[] _endMarker = [];
    private long _length = long.MaxValue;

    /// <summary>Connects and signs in, so that everything except SYNC is done before the write pause.</summary>
    public static async Task<SnapshotStream> OpenAsync(RespConnectionOptions options, ServerReading source)
    {
        using var deadline = new CancellationTokenSource(options.ConnectTimeout);
        var stream = await options.Connect(deadline.Token);
        if (options.Tls is not null)
            stream = await options.Tls.WrapAsync(stream, options.Host, deadline.Token);
        var snapshot = new SnapshotStream(stream, source.Server);
        try
        {
            await snapshot.ExecuteAsync(new Login(options.User, options.Password!).Command);
            await snapshot.ExecuteAsync(
                RespCommand.Create(
                    "REPLCONF", "capa", "eof", "rdb-only", "1", "listening-port", InfoText.PortOfBackups));
            // Without the version, Valkey writes an old RDB format, and fails if a field of a hash has an expiry time.
            if (source.ValkeyVersion is [_, ..] version)
                await snapshot.ExecuteAsync(RespCommand.Create("REPLCONF", "version", version));
            return snapshot;
        }
        catch
        {
            await snapshot.DisposeAsync();
            throw;
        }
    }

    /// <summary>Asks for the snapshot, and waits until it begins.</summary>
    public async Task BeginAsync()
    {
        // Either the snapshot's length is known, or the snapshot ends with a random marker.
        var line = await ExecuteAsync(RespCommand.Create("SYNC"));
        if (line.StartsWith(EndMarkerPrefix, StringComparison.Ordinal))
            _endMarker = Encoding.ASCII.GetBytes(line[EndMarkerPrefix.Length..]);
        else
            _length = long.Parse(line[1..], CultureInfo.InvariantCulture);
    }

    /// <summary>Appends to the file until it has at least so many bytes, or the whole snapshot.</summary>
    public async Task CopyAsync(FileStream file, ScratchSpace space, long atLeast = long.MaxValue)
    {
        var tail = new byte[_endMarker.Length];
        while (file.Length < Math.Min(atLeast, _length))
        {
            var count = await ReadAsync((int)Math.Min(BufferBytes, _length - file.Length));
            space.Take(count);
            file.Seek(0, SeekOrigin.End);
            file.Write(_buffer, 0, count);
            if (_endMarker is [] || file.Length < tail.Length)
                continue;
            file.Seek(-tail.Length, SeekOrigin.End);
            file.ReadExactly(tail);
            if (tail.SequenceEqual(_endMarker))
            {
                _length = file.Length - tail.Length;
                file.SetLength(_length);
            }
        }
    }

    public ValueTask DisposeAsync() => stream.DisposeAsync();

    /// <returns>The first line of the reply. A server sends empty lines while it makes a replica wait.</returns>
    private async Task<string> ExecuteAsync(RespCommand command)
    {
        await stream.WriteAsync(command.Encoded);
        var line = new StringBuilder();
        while (line.Length < MaxLineLength)
        {
            await ReadAsync(1);
            var letter = (char)_buffer[0];
            if (letter == '\n' && line.Length > 0)
                break;
            if (letter is not ('\r' or '\n'))
                line.Append(letter);
        }

        var text = line.ToString();
        if (text[0] == '-')
            throw new RedisErrorException($"{command.Name} at {server}", text[1..]);
        return text;
    }

    private async Task<int> ReadAsync(int maxBytes)
    {
        using var timeout = new CancellationTokenSource(s_readTimeout);
        try
        {
            var count = await stream.ReadAsync(_buffer.AsMemory(0, maxBytes), timeout.Token);
            if (count == 0)
                throw new IOException("it has closed the connection");
            return count;
        }
        catch (Exception exception) when (exception is IOException or SocketException or OperationCanceledException)
        {
            var why = timeout.IsCancellationRequested ? "it sends nothing" : exception.Message;
            throw new IOException($"the snapshot of {server} didn't arrive: {why}", exception);
        }
    }
}
