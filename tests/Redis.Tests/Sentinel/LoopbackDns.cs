using System.Net;
using System.Net.Sockets;

namespace Redis.Tests.Sentinel;

/// <summary>A DNS server at which every name has the address 127.0.0.1.</summary>
internal sealed class LoopbackDns : IDisposable
{
    private readonly UdpClient _socket = new(new IPEndPoint(IPAddress.Loopback, 0));

    public LoopbackDns() => _ = ServeAsync();

    public EndPoint Address => _socket.Client.LocalEndPoint!;

    /// <summary>The response code (RFC 1035, 4.1.1): 0 for an address, null for no answer.</summary>
    public int? Code { get; set; } = 0;

    public void Dispose() => _socket.Dispose();

    private async Task ServeAsync()
    {
        while (true)
        {
            var query = await _socket.ReceiveAsync();
            if (Code is not { } code)
                continue;
            // After the header comes the question: a name that ends with 0, its type and its class.
            var question = query.Buffer[12..(Array.IndexOf(query.Buffer, (byte)0, 12) + 5)];
            byte[] answer = code == 0 && question[^3] == 1
                ? [0xC0, 12, 0, 1, 0, 1, 0, 0, 0, 1, 0, 4, 127, 0, 0, 1] : [];
            byte[] reply =
            [
                .. query.Buffer[..2], 0x81, (byte)(0x80 | code), 0, 1, 0, (byte)Math.Sign(answer.Length), 0, 0, 0, 0,
                .. question, .. answer,
            ];
            await _socket.SendAsync(reply, query.RemoteEndPoint);
        }
    }
}
