using System.Buffers;
using System.Net;
using System.Net.WebSockets;

namespace RedisInfra.Kubernetes;

/// <summary>
/// A WebSocket with Kubernetes' channels: the first byte of each message is the number of its stream. The protocol,
/// "v4.channel.k8s.io", exists since Kubernetes 1.4: binary messages, no half-close. One reader and any number of
/// writers at once.
/// </summary>
internal sealed class ChannelSocket : IAsyncDisposable
{
    private const string Protocol = "v4.channel.k8s.io";
    private const int ChunkBytes = 64 * 1024;
    private static readonly TimeSpan s_closeTimeout = TimeSpan.FromMilliseconds(250);
    private readonly ClientWebSocket _socket;
    private readonly SemaphoreSlim _sending = new(1, 1);
    private readonly byte[] _received = new byte[ChunkBytes];
    private bool _isInMessage;
    private int _channel;
    private int _disposed;

    private ChannelSocket(ClientWebSocket socket) => _socket = socket;

    /// <summary>Opens a socket; null, with the HTTP status, when the server refuses.</summary>
    public static async Task<(ChannelSocket? Socket, HttpStatusCode Status, string Error)> TryOpenAsync(
        HttpMessageInvoker http, Uri address, CancellationToken cancellationToken)
    {
        var socket = new ClientWebSocket();
        socket.Options.CollectHttpResponseDetails = true;
        socket.Options.AddSubProtocol(Protocol);

        try
        {
            var uri = new UriBuilder(address) { Scheme = address.Scheme == Uri.UriSchemeHttps ? "wss" : "ws" }.Uri;
            await socket.ConnectAsync(uri, http, cancellationToken);
            return (new ChannelSocket(socket), HttpStatusCode.SwitchingProtocols, "");
        }
        catch (WebSocketException exception)
        {
            var status = socket.HttpStatusCode;
            socket.Dispose();
            return (null, status, exception.Message);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>Sends on a channel, in messages of at most 64 KB.</summary>
    public async ValueTask SendAsync(byte channel, ReadOnlyMemory<byte> data, CancellationToken cancellationToken)
    {
        var message = ArrayPool<byte>.Shared.Rent(Math.Min(data.Length + 1, ChunkBytes));
        await _sending.WaitAsync(cancellationToken);
        try
        {
            do
            {
                var length = Math.Min(data.Length, ChunkBytes - 1);
                message[0] = channel;
                data.Span[..length].CopyTo(message.AsSpan(1));
                data = data[length..];
                await _socket.SendAsync(
                    message.AsMemory(0, length + 1), WebSocketMessageType.Binary, endOfMessage: true,
                    cancellationToken);
            }
            while (data.Length > 0);
        }
        catch (WebSocketException exception)
        {
            throw new IOException($"The tunnel was closed: {exception.Message}", exception);
        }
        finally
        {
            _sending.Release();
            ArrayPool<byte>.Shared.Return(message);
        }
    }

    /// <summary>
    /// The next bytes and their channel; the channel is -1 at the end of the stream. The bytes are valid until the next
    /// call.
    /// </summary>
    public async ValueTask<(int Channel, ReadOnlyMemory<byte> Data)> ReceiveAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            ValueWebSocketReceiveResult result;
            try
            {
                result = await _socket.ReceiveAsync(_received.AsMemory(), cancellationToken);
            }
            catch (WebSocketException)
            {
                return (-1, default); // the server may drop the connection without a closing handshake
            }

            if (result.MessageType == WebSocketMessageType.Close)
                return (-1, default);

            var data = _received.AsMemory(0, result.Count);
            if (!_isInMessage && data.Length > 0)
            {
                _channel = data.Span[0];
                data = data[1..];
                _isInMessage = true;
            }

            if (result.EndOfMessage)
                _isInMessage = false;

            if (data.Length > 0)
                return (_channel, data);
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _disposed, 1) != 0)
            return;

        try
        {
            using var deadline = new CancellationTokenSource(s_closeTimeout);
            if (_socket.State is WebSocketState.Open or WebSocketState.CloseReceived)
                await _socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, deadline.Token);
        }
        catch (Exception exception) when (exception is WebSocketException or OperationCanceledException or IOException
            or InvalidOperationException)
        {
            // It was closing already.
        }

        _socket.Dispose();
    }
}
