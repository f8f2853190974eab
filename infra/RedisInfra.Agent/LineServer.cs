using System.Net;
using System.Net.Sockets;

namespace RedisInfra.Agent;

/// <summary>
/// A port at which each connection sends one request and gets one answer. Connections are limited in number, size and
/// time. When there are too many, the address that has the most loses its oldest one, so a flood only hurts itself.
/// </summary>
/// <param name="maxBytes">The longest request.</param>
/// <param name="end">The bytes with which a request ends.</param>
/// <param name="answer">Creates the answer.</param>
internal sealed class LineServer(int maxBytes, byte[] end, Func<ReadOnlyMemory<byte>, Task<byte[]>> answer)
{
    private const int MaxConnections = 32, FirstBytes = 512;
    private static readonly TimeSpan s_transferWithin = TimeSpan.FromSeconds(5);

    /// <summary>The connections whose request isn't complete, the oldest first.</summary>
    private readonly List<(IPAddress From, Socket Socket)> _reading = [];

    /// <param name="address">Null for all addresses.</param>
    /// <param name="port">The port.</param>
    public async Task ListenAsync(IPAddress? address, int port)
    {
        using var listener = address is null ? TcpListener.Create(port) : new TcpListener(address, port);
        listener.Start();
        while (true)
        {
            try
            {
                _ = ServeAsync(await listener.AcceptSocketAsync());
            }
            catch (SocketException)
            {
                // The client has given up meanwhile.
            }
        }
    }

    private async Task ServeAsync(Socket socket)
    {
        using (socket)
        {
            try
            {
                if (await ReadAsync(socket) is not { } request)
                    return;
                var reply = await answer(request);
                using var deadline = new CancellationTokenSource(s_transferWithin);
                await socket.SendAsync(reply, deadline.Token);
            }
            catch (Exception exception) when (exception
                is SocketException or ObjectDisposedException or OperationCanceledException)
            {
                // The client is gone, too slow, or one of too many.
            }
        }
    }

    /// <summary>Null if the request is incomplete or too long.</summary>
    private async Task<ReadOnlyMemory<byte>?> ReadAsync(Socket socket)
    {
        var entry = (((IPEndPoint)socket.RemoteEndPoint!).Address, socket);
        Admit(entry)?.Dispose();
        try
        {
            using var deadline = new CancellationTokenSource(s_transferWithin);
            var (buffer, length) = (new byte[FirstBytes], 0);
            while (!buffer.AsSpan(0, length).EndsWith(end))
            {
                if (length == buffer.Length)
                    Array.Resize(ref buffer, Math.Min(2 * length, maxBytes));
                if (length == maxBytes
                    || await socket.ReceiveAsync(buffer.AsMemory(length), deadline.Token) is not (> 0 and var count))
                {
                    return null;
                }

                length += count;
            }

            return buffer.AsMemory(0, length);
        }
        finally
        {
            lock (_reading)
                _reading.Remove(entry);
        }
    }

    /// <returns>The connection that must make room; null if there is enough.</returns>
    private Socket? Admit((IPAddress From, Socket Socket) entry)
    {
        lock (_reading)
        {
            _reading.Add(entry);
            if (_reading.Count <= MaxConnections)
                return null;
            var oldest = _reading.GroupBy(one => one.From).MaxBy(group => group.Count())!.First();
            _reading.Remove(oldest);
            return oldest.Socket;
        }
    }
}
