using RedisInfra.Redis.Resp;

namespace Lab.Tests.Harness;

/// <summary>
/// A client on a node, with one connection. It stays with the member to which a cluster has redirected it, and begins
/// again at the first address after any other error.
/// </summary>
/// <param name="connect">Connects to the target of a redirection, or to the first address for null.</param>
internal sealed class NodeRedisClient(Func<(string Host, int Port)?, Task<RespConnection>> connect) : IWorkloadClient
{
    private RespConnection? _connection;

    /// <summary>A client without TLS, which only follows redirections to IP addresses.</summary>
    public NodeRedisClient(string? node, Func<Task<string>> firstAddress, int port, string password)
        : this(async redirection =>
        {
            var address = redirection?.Host ?? await firstAddress();
            if (!System.Net.IPAddress.TryParse(address, out _))
                throw new IOException($"{address} is no IP address");
            return await NodeNetwork.ConnectToRedisAsync(node, address, port, password);
        })
    {
    }

    public async Task<bool> TrySetAsync(string key, string value) =>
        await TryAsync(RespCommand.Create("SET", key, value)) is "OK";

    public Task<string?> TryGetAsync(string key) => TryAsync(RespCommand.Create("GET", key));

    public async ValueTask DisposeAsync()
    {
        if (_connection is not null)
            await _connection.DisposeAsync();
        _connection = null;
    }

    /// <summary>The words of the reply; null after an error.</summary>
    public async Task<string?> TryAsync(RespCommand command)
    {
        try
        {
            return Format(await SendAsync(command));
        }
        catch (Exception exception) when (NodeNetwork.IsOutage(exception))
        {
            await DisposeAsync();
            return null;
        }
    }

    private static string Format(RespValue reply) =>
        reply.Kind == RespKind.Array ? string.Join(' ', reply.Items.Select(Format)) : reply.Text;

    private async Task<RespValue> SendAsync(RespCommand command)
    {
        _connection ??= await connect(null);
        try
        {
            return await _connection.ExecuteAsync(command);
        }
        catch (RedisErrorException redirect) when (redirect.Code is "MOVED" or "ASK")
        {
            // MOVED 3999 10.0.0.7:6379
            var target = redirect.Error.Split(' ')[2].Split(':');
            await DisposeAsync();
            _connection = await connect((target[0], int.Parse(target[^1])));
            if (redirect.Code == "ASK")
                await _connection.ExecuteAsync(RespCommand.Create("ASKING"));
            return await _connection.ExecuteAsync(command);
        }
    }
}
