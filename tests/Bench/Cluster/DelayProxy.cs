using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;

namespace RedisInfra.Bench.Cluster;

/// <summary>Makes a server seem far away: a port on loopback that passes all bytes on, but later.</summary>
public sealed class DelayProxy : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _end = new();

    /// <summary>Begins to listen.</summary>
    public DelayProxy(string host, int port)
    {
        _listener.Start();
        _ = AcceptAsync(host, port, _end.Token);
    }

    /// <summary>The port on loopback.</summary>
    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    /// <summary>What is added to each round trip, and to the opening of a connection.</summary>
    public TimeSpan RoundTrip { get; set; }

    /// <summary>Closes all connections.</summary>
    public void Dispose()
    {
        _end.Cancel();
        _listener.Dispose();
    }

    private async Task AcceptAsync(string host, int port, CancellationToken end)
    {
        while (true)
            _ = ServeAsync(await _listener.AcceptTcpClientAsync(end), host, port, end);
    }

    private async Task ServeAsync(TcpClient accepted, string host, int port, CancellationToken end)
    {
        using TcpClient near = accepted, far = new();
        near.NoDelay = far.NoDelay = true;
        await Task.Delay(RoundTrip, end);
        await far.ConnectAsync(host, port, end);
        await Task.WhenAny(
            PassAsync(near.GetStream(), far.GetStream(), end), PassAsync(far.GetStream(), near.GetStream(), end));
    }

    private async Task PassAsync(Stream from, Stream to, CancellationToken end)
    {
        var underWay = Channel.CreateUnbounded<(long Since, byte[] Bytes)>();
        _ = ReadAsync();
        await foreach (var (since, bytes) in underWay.Reader.ReadAllAsync(end))
        {
            if ((RoundTrip / 2) - Stopwatch.GetElapsedTime(since) is { Ticks: > 0 } left)
                await Task.Delay(left, end);
            await to.WriteAsync(bytes, end);
        }

        async Task ReadAsync()
        {
            try
            {
                var buffer = new byte[64 * 1024];
                while (await from.ReadAsync(buffer, end) is > 0 and var count)
                    underWay.Writer.TryWrite((Stopwatch.GetTimestamp(), buffer[..count]));
            }
            finally
            {
                underWay.Writer.Complete();
            }
        }
    }
}
