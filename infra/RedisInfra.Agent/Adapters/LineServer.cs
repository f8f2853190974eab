using System.Net;
using System.Net.Sockets;

namespace RedisInfra.Agent.Adapters;

/// <summary>
/// Listens at a port at which each connection sends one request and gets one answer. Connections are limited in number,
/// size and time. When there are too many, the client address with the most connections loses its oldest connection, so
/// a flood only hurts its sender.
/// </summary>
/// <param name="maxBytes">The longest request.</param>
/// <param name="end">The bytes with which a request ends.</param>
/// <param name="answer">
/// Creates the answer. Its token is cancelled when the connection is dropped to make room for another.
/// </param>
internal sealed class LineServer(
    int maxBytes, byte[] end, Func<ReadOnlyMemory<byte>, CancellationToken, Task<LineServer.Answer>> answer)
{
    private const int InitialBufferBytes = 512;
    private static readonly TimeSpan s_transferTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_bodyTimeout = TimeSpan.FromHours(12);

    /// <summary>
    /// Each proxy of a Sentinel set keeps two connections open. All requests together take at most 8 MiB.
    /// </summary>
    private readonly int _maxConnections = Math.Min(256, (8 << 20) / maxBytes);

    /// <summary>The open connections, the oldest first.</summary>
    private readonly List<(IPAddress From, CancellationTokenSource Closing)> _open = [];

    /// <summary>What each connection is sent before its request.</summary>
    public byte[] Greeting { get; init; } = [];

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

    /// <summary>Reads up to the given end; null if the text is incomplete or too long.</summary>
    public static async Task<ReadOnlyMemory<byte>?> ReadAsync(
        Socket socket, int maxBytes, byte[] end, CancellationToken cancellationToken)
    {
        var buffer = new byte[InitialBufferBytes];
        var length = 0;
        while (!buffer.AsSpan(0, length).EndsWith(end))
        {
            if (length == maxBytes)
                return null;
            if (length == buffer.Length)
                Array.Resize(ref buffer, Math.Min(2 * length, maxBytes));
            var count = await socket.ReceiveAsync(buffer.AsMemory(length), cancellationToken);
            if (count == 0)
                return null;
            length += count;
        }

        return buffer.AsMemory(0, length);
    }

    private async Task ServeAsync(Socket accepted)
    {
        using var socket = accepted;
        using var closing = new CancellationTokenSource(s_transferTimeout);
        var entry = (((IPEndPoint)socket.RemoteEndPoint!).Address, closing);
        try
        {
            Admit(entry);
            if (Greeting is not [])
                await socket.SendAsync(Greeting, closing.Token);
            if (await ReadAsync(socket, maxBytes, end, closing.Token) is not { } request)
                return;
            closing.CancelAfter(Timeout.InfiniteTimeSpan);
            var reply = await answer(request, closing.Token);
            closing.CancelAfter(s_transferTimeout);
            await socket.SendAsync(reply.Bytes, closing.Token);
            if (reply.WriteBody is { } writeBody)
            {
                // The client asks for the body with one byte, so that it isn't read together with the answer.
                await using var stream = new NetworkStream(socket);
                await stream.ReadExactlyAsync(new byte[1], closing.Token);
                closing.CancelAfter(s_bodyTimeout);
                await writeBody(stream, closing.Token);
                // A tunnel may drop the bytes that it still has when this side closes, so the client closes first.
                await socket.ReceiveAsync(new byte[1], closing.Token);
            }
        }
        catch (Exception exception) when (exception is SocketException or IOException or OperationCanceledException)
        {
            // The client is gone, too slow, or one of too many.
        }
        finally
        {
            lock (_open)
                _open.Remove(entry);
        }
    }

    private void Admit((IPAddress From, CancellationTokenSource Closing) entry)
    {
        lock (_open)
        {
            _open.Add(entry);
            if (_open.Count <= _maxConnections)
                return;
            var oldest = _open.GroupBy(connection => connection.From).MaxBy(group => group.Count())!.First();
            _open.Remove(oldest);
            oldest.Closing.Cancel();
        }
    }

    /// <param name="Bytes">The answer.</param>
    /// <param name="WriteBody">Writes what follows the answer, and doesn't fit into memory; null for nothing.</param>
    public sealed record Answer(byte[] Bytes, Func<NetworkStream, CancellationToken, Task>? WriteBody = null);
}
