using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using RedisInfra.Redis.Resp;

namespace Lab.Tests.Harness;

/// <summary>
/// Opens connections that begin on a node of the lab. They use that node's kube-proxy, are cut off with the node, and
/// fail while it is off. No NetworkPolicy keeps them from the node's own pods. A null node stands for this machine.
/// </summary>
internal static class NodeNetwork
{
    public static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(1);
    public static readonly TimeSpan CommandTimeout = TimeSpan.FromSeconds(2);

    /// <summary>CLONE_NEWNET in setns(2).</summary>
    private const int NetworkNamespace = 0x40000000;

    public static ValueTask<Stream> ConnectAsync(
        string? node, string address, int port, CancellationToken cancellationToken) => ConnectAsync(
        node is null ? CreateSocket() : CreateSocketIn($"/run/netns/k8s-{node}"), address, port, cancellationToken);

    /// <summary>A connection to a Redis server from within its own pod, which no cut of that pod affects.</summary>
    public static RespConnectionOptions OptionsInPod(string uid, string password)
    {
        var network = $"/proc/{PodFaults.FindProcess(uid)}/ns/net";
        return OptionsFor(node: null, "127.0.0.1", LiveCluster.RedisPort, password) with
        {
            Connect = token => ConnectAsync(CreateSocketIn(network), "127.0.0.1", LiveCluster.RedisPort, token),
        };
    }

    private static async ValueTask<Stream> ConnectAsync(
        Socket socket, string address, int port, CancellationToken cancellationToken)
    {
        try
        {
            await socket.ConnectAsync(IPAddress.Parse(address), port, cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    public static Task<RespConnection> ConnectToRedisAsync(string? node, string address, int port, string password) =>
        RespConnection.ConnectAsync(OptionsFor(node, address, port, password));

    public static RespConnectionOptions OptionsFor(string? node, string address, int port, string password) => new()
    {
        Name = $"{address}:{port}",
        Connect = token => ConnectAsync(node, address, port, token),
        Password = password,
        ConnectTimeout = ConnectTimeout,
        CommandTimeout = CommandTimeout,
    };

    /// <summary>Whether a client would try again after this exception.</summary>
    public static bool IsOutage(Exception exception) => exception
        is RedisConnectionException or RedisErrorException or IOException or SocketException
        or OperationCanceledException;

    /// <summary>A socket stays in the namespace in which it was created, so the thread can leave at once.</summary>
    private static Socket CreateSocketIn(string network)
    {
        using var own = File.OpenHandle("/proc/thread-self/ns/net");
        using var other = File.OpenHandle(network);
        if (SetNamespace(other, NetworkNamespace) != 0)
            throw new IOException($"{network} can't be entered: {Marshal.GetLastPInvokeErrorMessage()}");

        try
        {
            return CreateSocket();
        }
        finally
        {
            if (SetNamespace(own, NetworkNamespace) != 0)
                Environment.FailFast($"A thread of the tests can't leave the network {network}.");
        }
    }

    private static Socket CreateSocket() =>
        new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };

    [DllImport("libc", EntryPoint = "setns", SetLastError = true)]
    private static extern int SetNamespace(SafeFileHandle file, int kind);
}
