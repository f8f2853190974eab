using System.Net.WebSockets;
using Microsoft.Extensions.Time.Testing;
using RedisInfra.Kubernetes.Tests.Access;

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
        var accepted = new TaskCompletionSource<WebSocket>();
        await using var server = await TlsServer.StartAsync(async request =>
        {
            accepted.SetResult(await request.WebSockets.AcceptWebSocketAsync("v4.channel.k8s.io"));
            // Ends with the client's connection.
            await Task.Delay(Timeout.Infinite, request.RequestAborted);
        });
        await using var tunnel = new PortForwardStream(await OpenAsync(server, deadline.Token), "pod", places[0]);
        var pod = await accepted.Task;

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

    private static async Task<ChannelSocket> OpenAsync(TlsServer server, CancellationToken cancellationToken)
    {
        var handler = new SocketsHttpHandler { UseProxy = false };
        handler.SslOptions.RemoteCertificateValidationCallback = (_, certificate, _, _) => certificate is not null;
        using var http = new HttpMessageInvoker(handler);
        return (await ChannelSocket.TryOpenAsync(http, new Uri(server.Url), cancellationToken)).Socket!;
    }
}
