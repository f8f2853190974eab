using System.Globalization;
using System.Net.Sockets;
using System.Text;
using RedisInfra.Model.Backups;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent;

/// <summary>Gets a snapshot from a server as a replica would, but none of the writes after it.</summary>
internal sealed class SnapshotStream(Stream stream, BackupServer server) : IAsyncDisposable
{
    private const int BufferBytes = 256 * 1024, LongestLine = 1024;
    private const string Marked = "$EOF:";

    private static readonly TimeSpan s_longestSilence = TimeSpan.FromMinutes(1);

    private readonly byte[] _buffer = new byte[BufferBytes];
    private byte[] _mark = [];
    private long _length = long.MaxValue;

    /// <summary>Does all that can be done before the pause.</summary>
    public static async Task<SnapshotStream> OpenAsync(RespConnectionOptions options, ServerReading source)
    {
        using var deadline = new CancellationTokenSource(options.ConnectTimeout);
        var stream = await options.Connect(deadline.Token);
        var snapshot = new SnapshotStream(
            options.Tls is null ? stream : await options.Tls.WrapAsync(stream, options.Host, deadline.Token),
            source.Server);
        try
        {
            await snapshot.ExecuteAsync(new Login(options.User, options.Password!).Command);
            await snapshot.ExecuteAsync(
                RespCommand.Create("REPLCONF", "capa", "eof", "rdb-only", "1", "listening-port", InfoText.PortOfBackups));
            // Otherwise Valkey writes an old format, and fails if a field of a hash has an expiry time.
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
        // Either its length is known, or it ends with a random mark.
        var line = await ExecuteAsync(RespCommand.Create("SYNC"));
        if (line.StartsWith(Marked, StringComparison.Ordinal))
            _mark = Encoding.ASCII.GetBytes(line[Marked.Length..]);
        else
            _length = long.Parse(line[1..], CultureInfo.InvariantCulture);
    }

    /// <summary>Appends to the file until it has at least so many bytes, or the whole snapshot.</summary>
    public async Task CopyAsync(FileStream file, long atLeast = long.MaxValue)
    {
        var tail = new byte[_mark.Length];
        while (file.Length < Math.Min(atLeast, _length))
        {
            var count = await ReadAsync((int)Math.Min(BufferBytes, _length - file.Length));
            file.Seek(0, SeekOrigin.End);
            file.Write(_buffer, 0, count);
            if (_mark is [] || file.Length < tail.Length)
                continue;
            file.Seek(-tail.Length, SeekOrigin.End);
            file.ReadExactly(tail);
            if (tail.SequenceEqual(_mark))
                file.SetLength(_length = file.Length - tail.Length);
        }
    }

    public ValueTask DisposeAsync() => stream.DisposeAsync();

    /// <returns>The first line of the reply. A server sends empty ones while it makes a replica wait.</returns>
    private async Task<string> ExecuteAsync(RespCommand command)
    {
        await stream.WriteAsync(command.Encoded);
        var line = new StringBuilder();
        while (line.Length < LongestLine && await ReadAsync(1) > 0 && (_buffer[0] != '\n' || line.Length == 0))
        {
            if (_buffer[0] is not ((byte)'\r' or (byte)'\n'))
                line.Append((char)_buffer[0]);
        }

        var text = $"{line}";
        return text[0] == '-' ? throw new RedisErrorException($"{command.Name} at {server}", text[1..]) : text;
    }

    private async Task<int> ReadAsync(int most)
    {
        using var silence = new CancellationTokenSource(s_longestSilence);
        try
        {
            return await stream.ReadAsync(_buffer.AsMemory(0, most), silence.Token) is > 0 and var count ? count
                : throw new IOException("it has closed the connection");
        }
        catch (Exception exception) when (exception is IOException or SocketException or OperationCanceledException)
        {
            var why = silence.IsCancellationRequested ? "it sends nothing" : exception.Message;
            throw new IOException($"the snapshot of {server} didn't arrive: {why}", exception);
        }
    }
}
