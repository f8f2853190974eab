using RedisInfra.Admin.Zookeeper;

namespace Lab.Tests.Harness;

/// <summary>
/// A client of an ensemble's Service on a node. Each key is a znode that is written once. Each connection has a new
/// session, so its server has all writes that were acknowledged before.
/// </summary>
internal sealed class NodeZookeeperClient(string? node, Func<Task<string>> address) : IWorkloadClient
{
    private const int Port = 2181;
    private static readonly TimeSpan s_session = TimeSpan.FromSeconds(10);
    private ZookeeperConnection? _connection;

    public async Task<bool> TrySetAsync(string key, string value) =>
        await TryAsync(connection => CreateAsync(connection, key, value)) is not null;

    public Task<string?> TryGetAsync(string key) => TryAsync(connection => ReadAsync(connection, key));

    public async ValueTask DisposeAsync()
    {
        if (_connection is not null)
            await _connection.DisposeAsync();
        _connection = null;
    }

    private static async Task<string> CreateAsync(ZookeeperConnection connection, string key, string value)
    {
        try
        {
            await connection.CreateAsync($"/{key}", value, isEphemeral: false);
        }
        catch (ZookeeperException refused) when (refused.Error == ZookeeperError.NodeExists)
        {
            // The answer to an earlier try was lost with its connection.
        }

        return value;
    }

    private static async Task<string> ReadAsync(ZookeeperConnection connection, string key)
    {
        try
        {
            return await connection.ReadAsync($"/{key}", CancellationToken.None);
        }
        catch (ZookeeperException refused) when (refused.Error == ZookeeperError.NoNode)
        {
            return "";
        }
    }

    private async Task<string?> TryAsync(Func<ZookeeperConnection, Task<string>> request)
    {
        try
        {
            _connection ??= await ConnectAsync();
            return await request(_connection);
        }
        catch (Exception exception) when (exception is ZookeeperException || NodeNetwork.IsOutage(exception))
        {
            await DisposeAsync();
            return null;
        }
    }

    private async Task<ZookeeperConnection> ConnectAsync()
    {
        using var deadline = new CancellationTokenSource(NodeNetwork.ConnectTimeout);
        var stream = await NodeNetwork.ConnectAsync(node, await address(), Port, deadline.Token);
        return await ZookeeperConnection.OpenAsync(
            stream, null, s_session, NodeNetwork.CommandTimeout, TimeProvider.System, CancellationToken.None);
    }
}
