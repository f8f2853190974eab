using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Adapters;

internal sealed class SocketNetwork : INetwork
{
    private static readonly ConcurrentDictionary<string, Task<IPAddress[]>> s_lookups = [];

    public bool SupportsIPv6 => Socket.OSSupportsIPv6;

    public static async Task<Socket> OpenSocketAsync(EndPoint endPoint, CancellationToken cancellationToken)
    {
        var socket = endPoint is UnixDomainSocketEndPoint
            ? new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified)
            : new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            if (endPoint is DnsEndPoint { Host: var host, Port: var port })
                await socket.ConnectAsync(await LookUpAsync(host, cancellationToken), port, cancellationToken);
            else
                await socket.ConnectAsync(endPoint, cancellationToken);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    public async Task<IPAddress> ResolveAsync(string host, CancellationToken cancellationToken) =>
        (await LookUpAsync(host, cancellationToken)).FirstOrDefault()
        ?? throw new SocketException((int)SocketError.HostNotFound);

    public async Task<Stream> ConnectAsync(EndPoint endPoint, CancellationToken cancellationToken) =>
        new NetworkStream(await OpenSocketAsync(endPoint, cancellationToken), ownsSocket: true);

    public async Task<IRedisConnection> ConnectToRedisAsync(
        EndPoint endPoint, string name, Login login, TlsSettings? tls, CancellationToken cancellationToken)
    {
        var options = new RespConnectionOptions
        {
            Name = name,
            Host = name,
            User = login.User,
            Password = login.Password == "" ? null : login.Password,
            Tls = tls,
            Connect = async connecting => await ConnectAsync(endPoint, connecting),
        };
        return await RespConnection.ConnectAsync(options, cancellationToken);
    }

    public async Task<PeerMessage?> QueryAgentAsync(
        EndPoint endPoint, PeerMessage question, string password, CancellationToken cancellationToken)
    {
        using var socket = await OpenSocketAsync(endPoint, cancellationToken);
        return await PeerProtocol.QueryAsync(socket, question, password, cancellationToken);
    }

    public Task ServeAgentsAsync(Func<string> readPassword, Func<PeerMessage, Task<PeerMessage>> answer) =>
        PeerProtocol.ServeAsync(CurrentPod.Instance.Address, readPassword, answer);

    /// <summary>
    /// Each lookup blocks a thread of its own, so probes are still answered while DNS is down. A result that arrives
    /// too late is kept for the next call.
    /// </summary>
    private static async Task<IPAddress[]> LookUpAsync(string host, CancellationToken cancellationToken)
    {
        if (IPAddress.TryParse(host, out var address))
            return [address];
        var lookup = s_lookups.GetOrAdd(host, _ => Task.Factory.StartNew(
            () => Dns.GetHostAddresses(host), CancellationToken.None, TaskCreationOptions.LongRunning,
            TaskScheduler.Default));
        try
        {
            return await lookup.WaitAsync(cancellationToken);
        }
        finally
        {
            if (lookup.IsCompleted)
                s_lookups.TryRemove(host, out _);
        }
    }
}
