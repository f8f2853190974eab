using System.Net;
using StackExchange.Redis;
using StackExchange.Redis.Configuration;

namespace Redis.Tests.Harness;

/// <summary>The client that our users have.</summary>
internal static class ClusterClient
{
    private const int ConnectTimeoutMs = 20_000;

    /// <summary>
    /// Connects to one node, and waits until the client has found so many and each answers. To one that CLUSTER SLOTS
    /// doesn't name, such as a replica that no data has reached yet, the client connects only for a command.
    /// </summary>
    public static async Task<ConnectionMultiplexer> ConnectAsync(
        EndPoint endpoint, string? password, int nodes, CancellationToken cancellationToken, Tunnel? tunnel = null)
    {
        var configuration = new ConfigurationOptions
        {
            Password = password,
            AbortOnConnectFail = true,
            ConnectTimeout = ConnectTimeoutMs,
            Tunnel = tunnel,
        };
        configuration.EndPoints.Add(endpoint);
        var client = await ConnectionMultiplexer.ConnectAsync(configuration).WaitAsync(cancellationToken);
        try
        {
            while (client.GetServers().Length < nodes)
                await Task.Delay(20, cancellationToken);
            await Task.WhenAll(client.GetServers().Select(server => server.PingAsync())).WaitAsync(cancellationToken);
            return client;
        }
        catch
        {
            client.Dispose();
            throw;
        }
    }
}
