using RedisInfra.Redis.Resp;

namespace Kubernetes.Tests.Harness;

/// <summary>
/// A client on a node, with one connection. It stays with the member to which a cluster has redirected it, and begins
/// again at the first address after any other error.
/// </summary>
internal sealed class NodeRedisClient(string? node, Func<Task<string>> firstAddress, int port, string password)
    : IWorkloadClient
{
    private RespConnection? _connection;

    public async Task<bool> TrySetAsync(string key, string value) =>
        await TryAsync(RespCommand.Create("SET", key, value)) is "OK";

    public Task<string?> TryGetAsync(string key) => TryAsync(RespCommand.Create("GET", key));

    public async ValueTask DisposeAsync()
    {
        if (_connection is not null)
            await _connection.DisposeAsync();
        _connection = null;
    }

    private async Task<string?> TryAsync(RespCommand command)
    {
        try
        {
            var reply = await SendAsync(command);
            return reply.IsNull ? "" : reply.Text;
        }
        catch (Exception exception) when (NodeNetwork.IsOutage(exception))
        {
            await DisposeAsync();
            return null;
        }
    }

    private async Task<RespValue> SendAsync(RespCommand command)
    {
        _connection ??= await NodeNetwork.ConnectToRedisAsync(node, await firstAddress(), port, password);
        try
        {
            return await _connection.ExecuteAsync(command);
        }
        catch (RedisErrorException redirect) when (redirect.Code is "MOVED" or "ASK")
        {
            // MOVED 3999 10.0.0.7:6379
            var address = redirect.Error.Split(' ')[2].Split(':')[0];
            if (!System.Net.IPAddress.TryParse(address, out _))
                throw;

            await DisposeAsync();
            _connection = await NodeNetwork.ConnectToRedisAsync(node, address, port, password);
            if (redirect.Code == "ASK")
                await _connection.ExecuteAsync(RespCommand.Create("ASKING"));
            return await _connection.ExecuteAsync(command);
        }
    }
}
