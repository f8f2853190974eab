using System.Globalization;
using System.Net.Sockets;
using RedisInfra.Redis.Resp;

namespace Lab.Tests.Harness;

/// <summary>A client of a pool's Service: one connection, made again when it breaks, as client libraries do.</summary>
internal sealed class ProxyClient(string address, int port, string password, string? user = null) : IWorkloadClient
{
    private const int Batch = 100;
    private RespConnection? _connection;

    /// <summary>The CA and the host name that the certificate must have; null for plain text.</summary>
    public (TlsSettings Settings, string Host)? Tls { get; init; }

    /// <summary>The time for which the client waits for a reply.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Writes KEY:0 to KEY:count-1 until every write is acknowledged.</summary>
    public async Task WriteAsync(string key, int count, TimeSpan limit)
    {
        for (var first = 0; first < count; first += Batch)
        {
            var commands = Commands("SET", key, first, count);
            var output = "";
            await Poll.UntilAsync(async () => (output = await TryWriteAsync(commands)) == "", limit,
                () => $"every {key} is acknowledged; {output}");
        }
    }

    /// <summary>Waits until all of those keys can be read. A Service reaches a ready pod a moment later.</summary>
    public Task HasAllAsync(string key, int count) =>
        Poll.UntilAsync(async () => await CountAsync(key, count) == count, Poll.Healing, () => $"every {key}");

    /// <summary>How many of those keys have their values; the others are in error, or gone.</summary>
    public async Task<int> CountAsync(string key, int count)
    {
        var found = 0;
        try
        {
            for (var first = 0; first < count; first += Batch)
            {
                var replies = await SendAsync(Commands("GET", key, first, count));
                found += replies
                    .Where((reply, index) => reply.Kind == RespKind.Bulk && reply.Text == Value(first + index)).Count();
            }
        }
        catch (Exception broken) when (broken is RedisConnectionException or RedisErrorException)
        {
            await CloseAsync();
        }

        return found;
    }

    public async Task<bool> TrySetAsync(string key, string value) => await TryAsync("SET", key, value) is "OK";

    public Task<string?> TryGetAsync(string key) => TryAsync("GET", key);

    /// <summary>The reply to any command; null when there was none, or an error.</summary>
    public Task<string?> AskAsync(params string[] words) => TryAsync(words);

    /// <summary>The reply to any command, or the error's words.</summary>
    public async Task<string> SaysAsync(params string[] words) =>
        (await SendAsync([RespCommand.Create(words)]))[0].Text;

    private async Task<string?> TryAsync(params string[] words)
    {
        try
        {
            var reply = (await SendAsync([RespCommand.Create(words)]))[0];
            return reply.IsError ? null : reply.IsNull ? "" : reply.Text;
        }
        catch (Exception broken) when (broken is RedisConnectionException or RedisErrorException or SocketException)
        {
            await CloseAsync();
            return null;
        }
    }

    /// <summary>What wasn't acknowledged, in the server's or the client's words; "" for nothing.</summary>
    private async Task<string> TryWriteAsync(RespCommand[] commands)
    {
        try
        {
            return (await SendAsync(commands)).Select(reply => reply.Text).FirstOrDefault(text => text != "OK") ?? "";
        }
        catch (Exception broken) when (broken is RedisConnectionException or RedisErrorException)
        {
            await CloseAsync();
            return broken.Message;
        }
    }

    public async ValueTask DisposeAsync() => await CloseAsync();

    /// <summary>A connection that broke takes what was sent with it; the next command makes another.</summary>
    public async Task<RespValue[]> SendAsync(RespCommand[] commands)
    {
        if (_connection is not { IsOpen: true })
        {
            await CloseAsync();
            _connection = await OpenAsync();
        }

        return await _connection.ExecuteManyAsync(commands);
    }

    /// <summary>Opens a connection that isn't made again when it breaks.</summary>
    public Task<RespConnection> OpenAsync() => RespConnection.ConnectAsync(new RespConnectionOptions
    {
        Name = $"{address}:{port}",
        Connect = async token =>
        {
            var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            await socket.ConnectAsync(address, port, token);
            return new NetworkStream(socket, ownsSocket: true);
        },
        Tls = Tls?.Settings,
        Host = Tls?.Host ?? "",
        User = user,
        Password = password,
        ConnectTimeout = TimeSpan.FromSeconds(2),
        CommandTimeout = Timeout,
    });

    private async Task CloseAsync()
    {
        if (_connection is not null)
            await _connection.DisposeAsync();
        _connection = null;
    }

    private static string Value(int number) => string.Create(CultureInfo.InvariantCulture, $"value-{number}");

    private static RespCommand[] Commands(string verb, string key, int first, int count) =>
        [.. Enumerable.Range(first, Math.Min(Batch, count - first)).Select(number =>
        {
            var name = string.Create(CultureInfo.InvariantCulture, $"{key}:{number}");
            return verb == "SET" ? RespCommand.Create(verb, name, Value(number)) : RespCommand.Create(verb, name);
        })];
}
