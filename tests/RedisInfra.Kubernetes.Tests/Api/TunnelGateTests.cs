using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using Microsoft.Extensions.Time.Testing;

namespace RedisInfra.Kubernetes.Tests.Api;

public sealed class TunnelGateTests
{
    [Fact]
    public async Task Read_AGreetingComesBeforeTheRequest_KeepsThePlaceUntilTheAnswer()
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        var gate = new RequestGate(new FakeTimeProvider());
        var places = await Task.WhenAll(
            Enumerable.Range(0, RequestGate.FirstWidth).Select(_ => gate.EnterAsync(default)));
        using var listener = new HttpListener();
        var (socket, pod) = await ConnectAsync(listener, deadline.Token);
        await using var tunnel = new PortForwardStream(socket, "pod", places[0]);

        await PassAsync([0, 0, 0, (byte)'\n']);
        var next = gate.EnterAsync(default);
        Assert.False(next.IsCompleted);

        await tunnel.WriteAsync("?"u8.ToArray(), deadline.Token);
        await PassAsync([0, (byte)'!']);
        Assert.NotNull(await next.WaitAsync(deadline.Token));

        // A message begins with its channel, and a channel with two bytes for its port.
        async Task PassAsync(byte[] message)
        {
            await pod.SendAsync(message, WebSocketMessageType.Binary, endOfMessage: true, deadline.Token);
            await tunnel.ReadExactlyAsync(new byte[1], deadline.Token);
        }
    }

    private static async Task<(ChannelSocket Client, WebSocket Server)> ConnectAsync(
        HttpListener listener, CancellationToken cancellationToken)
    {
        var address = new Uri($"http://127.0.0.1:{FindFreePort()}/");
        listener.Prefixes.Add($"{address}");
        listener.Start();
        using var http = new HttpMessageInvoker(new SocketsHttpHandler { UseProxy = false });
        var opening = ChannelSocket.TryOpenAsync(http, address, cancellationToken);
        var request = await listener.GetContextAsync().WaitAsync(cancellationToken);
        var accepted = await request.AcceptWebSocketAsync("v4.channel.k8s.io");
        return ((await opening).Socket!, accepted.WebSocket);
    }

    private static int FindFreePort()
    {
        using var probe = new TcpListener(IPAddress.Loopback, 0);
        probe.Start();
        return ((IPEndPoint)probe.LocalEndpoint).Port;
    }
}
