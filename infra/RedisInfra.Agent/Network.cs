using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>Connections to other pods, and to ports of the own one.</summary>
internal static class Network
{
    private static readonly ConcurrentDictionary<string, Task<IPAddress[]>> s_lookups = [];

    /// <summary>It blocks a thread of its own, so probes go on. A late result is for the next call.</summary>
    public static async Task<IPAddress[]> LookUpAsync(string host, CancellationToken token)
    {
        if (IPAddress.TryParse(host, out var address))
            return [address];
        var lookup = s_lookups.GetOrAdd(host, _ => Task.Factory.StartNew(
            () => Dns.GetHostAddresses(host), CancellationToken.None, TaskCreationOptions.LongRunning,
            TaskScheduler.Default));
        try
        {
            return await lookup.WaitAsync(token);
        }
        finally
        {
            if (lookup.IsCompleted)
                s_lookups.TryRemove(host, out _);
        }
    }

    public static async Task<Socket> ConnectAsync(string host, int port, CancellationToken token) =>
        await ConnectAsync(await LookUpAsync(host, token), port, token);

    public static Task<Socket> ConnectAsync(IPAddress[] addresses, int port, CancellationToken token) => OpenAsync(
        new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true },
        socket => socket.ConnectAsync(addresses, port, token));

    /// <summary>Connects to a Unix socket.</summary>
    public static Task<Socket> ConnectAsync(string path, CancellationToken token) => OpenAsync(
        new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified),
        socket => socket.ConnectAsync(new UnixDomainSocketEndPoint(path), token));

    /// <summary>Connects to a Redis server, a Sentinel or a proxy, without TLS.</summary>
    public static Task<RespConnection> SignInAsync(string host, int port, Login login, CancellationToken token) =>
        RespConnection.ConnectAsync(
            new()
            {
                Name = host,
                User = login.User,
                Password = login.Password == "" ? null : login.Password,
                Connect = async connecting => new NetworkStream(await ConnectAsync(host, port, connecting), true),
            },
            token);

    /// <summary>Connects to the server of another pod, with TLS if the servers use it among themselves.</summary>
    public static Task<RespConnection> SignInAsAdminAsync(
        Pod own, string host, Func<CancellationToken, Task<Socket>> connect, CancellationToken token) =>
        RespConnection.ConnectAsync(
            new()
            {
                Name = host,
                Host = host,
                User = PodLayout.AdminUser,
                Password = own.Access.AdminPassword,
                // Certificates don't contain the addresses by which the master of a shard knows its replicas.
                Tls = own.Access.IsInternalTls && own.Configure(own.State).State.Certificates?.Used is { } used ? new()
                {
                    CaCertificate = used.Authority,
                    Own = (used.Certificate, used.Key),
                    SkipNameCheck = own.Kind == ServerKind.Cluster,
                }
                : null,
                Connect = async connecting => new NetworkStream(await connect(connecting), ownsSocket: true),
            },
            token);

    /// <summary>Sends a text, and reads until the other side closes the connection.</summary>
    public static async Task<string> ExchangeAsync(Task<Socket> connecting, string text, CancellationToken token)
    {
        await using var stream = new NetworkStream(await connecting, ownsSocket: true);
        await stream.WriteAsync(Encoding.ASCII.GetBytes(text), token);
        using var reader = new StreamReader(stream);
        return await reader.ReadToEndAsync(token);
    }

    /// <summary>The answer; null if there is none in time.</summary>
    public static async Task<T?> OrNullAsync<T>(TimeSpan within, Func<CancellationToken, Task<T?>> ask)
        where T : class
    {
        using var deadline = new CancellationTokenSource(within);
        return await OrNullAsync(() => ask(deadline.Token));
    }

    public static async Task<T?> OrNullAsync<T>(Func<Task<T?>> ask) where T : class
    {
        try
        {
            return await ask();
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception)
            || exception is SocketException or OperationCanceledException or ArgumentException)
        {
            return null;
        }
    }

    private static async Task<Socket> OpenAsync(Socket socket, Func<Socket, ValueTask> connect)
    {
        try
        {
            await connect(socket);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
